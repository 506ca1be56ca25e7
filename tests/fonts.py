# SPDX-License-Identifier: Apache-2.0
"""Font configurations that hide the computer's own fonts from Qt.

Source: fontconfig's user manual, fonts-conf(5).
"""

from html import escape
from pathlib import Path

BUNDLED_FONTS = Path(__file__).parents[1] / "resources/fonts"


def font_environment(folder: Path, rules: str = "") -> dict[str, str]:
    """Write a configuration into a folder and return the variables that select it.

    The bundled fonts are then the only system fonts. Hinting is fixed too, because it changes
    the width of text. ``rules`` are further fontconfig elements.
    """
    path = folder / "fonts.conf"
    path.write_text(
        f"""<fontconfig>
        <dir>{escape(str(BUNDLED_FONTS))}</dir>
        <cachedir>{escape(str(folder / "font-cache"))}</cachedir>
        <alias><family>Sans Serif</family><prefer><family>Inter</family></prefer></alias>
        <match><edit name="hintstyle"><const>hintslight</const></edit></match>
        {rules}
        </fontconfig>""",
        "utf-8",
    )
    return {"FONTCONFIG_FILE": str(path)}
