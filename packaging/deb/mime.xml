<?xml version="1.0" encoding="UTF-8"?>
<!-- A second pattern for *.json makes GNOME look at the content. Its weight is low, so that
     other JSON files still open in the user's editor. -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.approver-gui.token+json">
    <comment>Token to approve</comment>
    <comment xml:lang="de">Token zum Genehmigen</comment>
    <sub-class-of type="application/json"/>
    <icon name="approver-gui"/>
    <magic priority="60">
      <match type="string" offset="0:512" value="&quot;approval_data&quot;">
        <match type="string" offset="0:4000" value="&quot;token&quot;"/>
      </match>
      <!-- a registration token -->
      <match type="string" offset="0:128" value="&quot;tokens&quot;">
        <match type="string" offset="0:512" value="&quot;unsigned&quot;:"/>
      </match>
    </magic>
    <glob pattern="*.json" weight="10"/>
    <glob pattern="*.unsigned.json" weight="60"/>
    <glob pattern="*.signed.json" weight="60"/>
  </mime-type>
</mime-info>
