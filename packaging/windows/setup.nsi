; SPDX-License-Identifier: Apache-2.0
; Installs for all users (needs administrator rights) or for the current user. Everything except the launchers is in
; the folder "program", which the installer replaces or removes as a whole. Keys, journal and settings are in each
; user's %LOCALAPPDATA%\approver-gui and are never changed.
;   /S silent   /AllUsers or /CurrentUser   /FIREWALL add the firewall rule
; The uninstaller normally starts a copy of itself and exits with 0 at once. With _?=FOLDER as its last argument it
; runs in place and returns its exit code (NSIS manual, appendix D.1).

Unicode true
Target amd64-unicode
SetCompressor /SOLID lzma
SetCompressorDictSize 32
CRCCheck force
AllowSkipFiles off
OutFile "${OUT}"

!define NAME "Approver GUI"
!define WINDOWED "$INSTDIR\${NAME}.exe"
!define REMOVAL "Software\Microsoft\Windows\CurrentVersion\Uninstall\approver-gui"
!define COMMAND "Software\Microsoft\Windows\CurrentVersion\App Paths\approver-gui.exe"
!define TYPE "Software\Classes\approver-gui.token"
!define MENU "Software\Classes\SystemFileAssociations\.json\shell\approver-gui"
!define RULE "Approver GUI: no network"
!define NOTE "$INSTDIR\firewall-rule.txt"

; Exit codes; resources/help/install.md explains them. NSIS itself returns 2 if a file cannot be written.
!define TOO_OLD 2
!define NOT_INSTALLED 2
!define NO_RULE 3
!define RUNNING 4
!define NO_RIGHTS 5
!define FILES_LEFT 6

; The names of token files, in Advanced Query Syntax. See propose_name in flows/ceremony/sheets.py, token_name in
; flows/exchange/operation_names.py and send_transaction in flows/ceremony/batch.py. A number is added if a name was taken.
!define NAMED "System.FileName:~"
!define NOT_NAMED "NOT System.FileName:~"
!define TOKEN_NAMES '(${NAMED}"*-????????.json" OR ${NAMED}"*-????????-?.json" OR ${NAMED}"*token.json" OR \
  ${NAMED}"*-token-?.json" OR ${NAMED}"*-token-??.json" OR ${NAMED}"*-token-???.json" OR \
  ${NAMED}"*.part?.json" OR ${NAMED}"*.part??.json" OR ${NAMED}"*.part???.json" OR \
  ${NAMED}"*.unsigned.json" OR ${NAMED}"*.signed.json" OR ${NAMED}"*.signed-?.json") AND ${NOT_NAMED}"*.sheet.json"'

!define MULTIUSER_EXECUTIONLEVEL Highest
!define MULTIUSER_MUI
!define MULTIUSER_INSTALLMODE_COMMANDLINE
!define MULTIUSER_INSTALLMODE_INSTDIR "${NAME}"
!define MULTIUSER_USE_PROGRAMFILES64
!include MultiUser.nsh
!include MUI2.nsh
!include FileFunc.nsh
!include LogicLib.nsh
!include WinVer.nsh

Name "${NAME}"
BrandingText "${NAME} @VERSION@"
ManifestSupportedOS Win10
ManifestDPIAware true
ShowInstDetails nevershow
ShowUninstDetails nevershow
VIProductVersion "@NUMBERS@"
VIAddVersionKey /LANG=0 "ProductName" "${NAME}"
VIAddVersionKey /LANG=0 "ProductVersion" "@VERSION@"
VIAddVersionKey /LANG=0 "FileVersion" "@VERSION@"
VIAddVersionKey /LANG=0 "FileDescription" "Installs ${NAME}"
VIAddVersionKey /LANG=0 "LegalCopyright" "Apache-2.0"

!define MUI_ICON "app.ico"
!define MUI_UNICON "app.ico"
!insertmacro MULTIUSER_PAGE_INSTALLMODE
!define MUI_PAGE_CUSTOMFUNCTION_PRE only_with_rights
!define MUI_COMPONENTSPAGE_NODESC
!insertmacro MUI_PAGE_COMPONENTS
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE German

LangString program ${LANG_ENGLISH} "The program"
LangString program ${LANG_GERMAN} "Das Programm"
LangString firewall ${LANG_ENGLISH} "Block its network access with Windows Firewall"
LangString firewall ${LANG_GERMAN} "Durch die Windows-Firewall von jedem Netz fernhalten"
LangString no_rule ${LANG_ENGLISH} "The program is installed, but the firewall rule could not be added."
LangString no_rule ${LANG_GERMAN} "Das Programm ist installiert, aber die Windows-Firewall hat die Regel nicht angenommen."
LangString no_rights ${LANG_ENGLISH} "Installing for all users requires administrator rights."
LangString no_rights ${LANG_GERMAN} "Für alle braucht das Administratorrechte."
LangString running ${LANG_ENGLISH} "Close ${NAME} first. Nothing was changed."
LangString running ${LANG_GERMAN} "Schließen Sie zuerst ${NAME}. Es wurde nichts verändert."
LangString files_left ${LANG_ENGLISH} "Some files could not be removed. Delete the folder $INSTDIR."
LangString files_left ${LANG_GERMAN} "Einige Dateien konnten nicht entfernt werden. Löschen Sie den Ordner $INSTDIR."
LangString too_old ${LANG_ENGLISH} "${NAME} needs Windows 10, version 1903, or newer."
LangString too_old ${LANG_GERMAN} "${NAME} braucht Windows 10, Version 1903, oder neuer."
LangString token ${LANG_ENGLISH} "Token to approve"
LangString token ${LANG_GERMAN} "Token zum Genehmigen"
LangString approve ${LANG_ENGLISH} "Open in ${NAME}"
LangString approve ${LANG_GERMAN} "Mit ${NAME} öffnen"

; A file of a running program cannot be opened for writing. Checking first prevents a partial upgrade.
!macro stop_if_in_use FILE
  ${If} ${FileExists} "${FILE}"
    ClearErrors
    FileOpen $0 "${FILE}" a
    ${If} ${Errors}
      MessageBox MB_ICONEXCLAMATION "$(running)" /SD IDOK
      SetErrorLevel ${RUNNING}
      Quit
    ${EndIf}
    FileClose $0
  ${EndIf}
!macroend

!macro stop_if_running
  !insertmacro stop_if_in_use "$INSTDIR\program\@PYTHON@.dll"
  !insertmacro stop_if_in_use "${WINDOWED}" ; it shows its message box without Python
!macroend

; MultiUser would show a prompt, even in a silent installation.
!macro stop_without_rights
  ${GetParameters} $0
  UserInfo::GetAccountType
  Pop $1
  ClearErrors
  ${GetOptions} $0 "/AllUsers" $2
  ${IfNot} ${Errors}
  ${AndIf} $1 != "Admin"
    MessageBox MB_ICONSTOP "$(no_rights)" /SD IDOK
    SetErrorLevel ${NO_RIGHTS}
    Quit
  ${EndIf}
!macroend

!macro remove_rule
  ${If} ${FileExists} "${NOTE}"
    nsExec::Exec '"$SYSDIR\netsh.exe" advfirewall firewall delete rule name="${RULE}"'
    Pop $0
    Delete "${NOTE}"
  ${EndIf}
!macroend

Section "$(program)"
  SectionIn RO
  !insertmacro stop_if_running
  RMDir /r "$INSTDIR\program.old"
  Rename "$INSTDIR\program" "$INSTDIR\program.old"
  !include files.nsh
  SetOutPath "$INSTDIR"
  RMDir /r "$INSTDIR\program.old"
  !insertmacro remove_rule ; only now, so that a failure keeps the previous version and its rule
  WriteUninstaller "$INSTDIR\uninstall.exe"

  CreateShortcut "$SMPROGRAMS\${NAME}.lnk" "${WINDOWED}"
  WriteRegStr SHCTX "${COMMAND}" "" "$INSTDIR\approver-gui.exe"

  ; Windows associates files only by their last extension. The program is therefore registered as an optional handler
  ; for JSON, never the default, and its menu entry appears only for files that are named like tokens.
  WriteRegStr SHCTX "${TYPE}" "" "$(token)"
  WriteRegStr SHCTX "${TYPE}\DefaultIcon" "" "${WINDOWED},0"
  WriteRegStr SHCTX "${TYPE}\shell\open\command" "" '"${WINDOWED}" "%1"'
  WriteRegStr SHCTX "Software\Classes\.json\OpenWithProgids" "approver-gui.token" ""
  WriteRegStr SHCTX "${MENU}" "" "$(approve)"
  WriteRegStr SHCTX "${MENU}" "Icon" "${WINDOWED},0"
  WriteRegStr SHCTX "${MENU}" "AppliesTo" '${TOKEN_NAMES}'
  WriteRegStr SHCTX "${MENU}\command" "" '"${WINDOWED}" "%1"'
  ${RefreshShellIcons}

  WriteRegStr SHCTX "${REMOVAL}" "DisplayName" "${NAME}"
  WriteRegStr SHCTX "${REMOVAL}" "DisplayVersion" "@VERSION@"
  WriteRegStr SHCTX "${REMOVAL}" "DisplayIcon" "${WINDOWED},0"
  WriteRegStr SHCTX "${REMOVAL}" "InstallLocation" "$INSTDIR"
  WriteRegStr SHCTX "${REMOVAL}" "UninstallString" '"$INSTDIR\uninstall.exe" /$MultiUser.InstallMode'
  WriteRegStr SHCTX "${REMOVAL}" "QuietUninstallString" '"$INSTDIR\uninstall.exe" /$MultiUser.InstallMode /S _?=$INSTDIR'
  WriteRegDWORD SHCTX "${REMOVAL}" "EstimatedSize" @SIZE@
  WriteRegDWORD SHCTX "${REMOVAL}" "NoModify" 1
  WriteRegDWORD SHCTX "${REMOVAL}" "NoRepair" 1
SectionEnd

!macro forbid PROGRAM
  ${If} $0 == 0
    nsExec::Exec '"$SYSDIR\netsh.exe" advfirewall firewall add rule name="${RULE}" dir=out action=block program="${PROGRAM}"'
    Pop $0
  ${EndIf}
!macroend

Section /o "$(firewall)" firewall_section
  StrCpy $0 0
  ${If} $MultiUser.InstallMode == "CurrentUser"
    StrCpy $0 1 ; anyone who can change the program's folder can bypass the rule
  ${EndIf}
  !insertmacro forbid "$INSTDIR\approver-gui.exe"
  !insertmacro forbid "${WINDOWED}"
  !insertmacro forbid "$INSTDIR\program\python.exe"
  !insertmacro forbid "$INSTDIR\program\pythonw.exe"
  ; The program shows this note as an unverified statement by the installer.
  FileOpen $1 "${NOTE}" w
  FileWrite $1 "${RULE}"
  FileClose $1
  ${If} $0 != 0
    !insertmacro remove_rule
    MessageBox MB_ICONEXCLAMATION "$(no_rule)" /SD IDOK
    SetErrorLevel ${NO_RULE}
  ${EndIf}
SectionEnd

Function .onInit
  ${IfNot} ${AtLeastBuild} 18362
    MessageBox MB_ICONSTOP "$(too_old)" /SD IDOK
    SetErrorLevel ${TOO_OLD}
    Quit
  ${EndIf}
  !insertmacro stop_without_rights
  !insertmacro MULTIUSER_INIT
  ClearErrors
  ${GetOptions} $0 "/FIREWALL" $1
  ${IfNot} ${Errors}
  ${OrIf} ${FileExists} "${NOTE}" ; an upgrade keeps the rule
    !insertmacro SelectSection ${firewall_section}
  ${EndIf}
FunctionEnd

Function .onInstFailed
  ${If} ${FileExists} "$INSTDIR\program.old\*.*"
    RMDir /r "$INSTDIR\program"
    Rename "$INSTDIR\program.old" "$INSTDIR\program"
  ${EndIf}
FunctionEnd

Function only_with_rights
  ${If} $MultiUser.InstallMode == "CurrentUser"
    !insertmacro UnselectSection ${firewall_section}
    Abort ; skips the page
  ${EndIf}
FunctionEnd

; An uninstaller that runs in place cannot delete itself. It starts a copy with /FINISH, which waits for it to exit.
Function un.finish
  ${For} $0 1 100
    ${If} ${FileExists} "${WINDOWED}" ; installed again in the meantime
      Return
    ${EndIf}
    Delete "$INSTDIR\uninstall.exe"
    ${IfNot} ${FileExists} "$INSTDIR\uninstall.exe"
      RMDir "$INSTDIR"
      Return
    ${EndIf}
    Sleep 200
  ${Next}
FunctionEnd

Function un.onInit
  ${GetParameters} $0
  ${If} $0 == "/S /FINISH"
    Call un.finish
    Quit
  ${EndIf}
  !insertmacro stop_without_rights
  !insertmacro MULTIUSER_UNINIT
FunctionEnd

Section "Uninstall"
  ${IfNot} ${FileExists} "$INSTDIR\program\packages\approver_gui\app.py"
    SetErrorLevel ${NOT_INSTALLED}
    Quit ; started from another folder, whose files must not be deleted
  ${EndIf}
  !insertmacro stop_if_running
  !insertmacro remove_rule
  Delete "$SMPROGRAMS\${NAME}.lnk"
  DeleteRegValue SHCTX "Software\Classes\.json\OpenWithProgids" "approver-gui.token"
  DeleteRegKey /ifempty SHCTX "Software\Classes\.json\OpenWithProgids"
  DeleteRegKey /ifempty SHCTX "Software\Classes\.json"
  DeleteRegKey SHCTX "${MENU}"
  DeleteRegKey SHCTX "${TYPE}"
  DeleteRegKey SHCTX "${COMMAND}"
  DeleteRegKey SHCTX "${REMOVAL}"
  ${RefreshShellIcons}
  SetOutPath "$TEMP" ; the current folder cannot be removed
  ClearErrors
  RMDir /r "$INSTDIR\program"
  RMDir /r "$INSTDIR\licenses"
  Delete "$INSTDIR\approver-gui.exe"
  Delete "${WINDOWED}"
  Delete "$INSTDIR\LICENSE.txt"
  Delete "$INSTDIR\sbom.cdx.json"
  ${If} ${Errors}
    MessageBox MB_ICONEXCLAMATION "$(files_left)" /SD IDOK
    SetErrorLevel ${FILES_LEFT}
  ${EndIf}
  Delete "$INSTDIR\uninstall.exe"
  ${If} ${FileExists} "$INSTDIR\uninstall.exe"
    Exec '"$INSTDIR\uninstall.exe" /S /FINISH'
  ${EndIf}
  RMDir "$INSTDIR"
SectionEnd
