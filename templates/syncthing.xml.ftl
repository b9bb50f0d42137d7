<#assign hosts = groups.docker?sort?filter(host -> notebook_devices[host]??)>
<!-- Written by plumb from templates/syncthing.xml.ftl; the next apply overwrites manual changes. -->
<configuration version="36">
  <folder id="notebooks" path="${notebook_dir?xml}/files" type="sendreceive" rescanIntervalS="30" fsWatcherEnabled="true" fsWatcherDelayS="1" autoNormalize="true">
<#list hosts as host>
    <device id="${notebook_devices[host]?xml}"/>
</#list>
    <maxConflicts>-1</maxConflicts>
    <minDiskFree unit="MB">100</minDiskFree>
    <pullerPauseS>5</pullerPauseS>
    <caseSensitiveFS>true</caseSensitiveFS>
    <versioning type="trashcan">
      <param key="cleanoutDays" val="${notebook_versions_days}"/>
      <cleanupIntervalS>3600</cleanupIntervalS>
      <fsPath>${notebook_dir?xml}/versions</fsPath>
      <fsType>basic</fsType>
    </versioning>
  </folder>
<#list hosts as host>
  <device id="${notebook_devices[host]?xml}" name="${host?xml}">
    <address>tcp://${ipwrap(cluster_addresses[host])}:${notebook_sync_port}</address>
  </device>
</#list>
  <!-- The mode of the socket protects the API; its key is no secret. -->
  <gui enabled="true" tls="false">
    <address>${notebook_dir?xml}/state/api</address>
    <unixSocketPermissions>600</unixSocketPermissions>
    <apikey>socket</apikey>
  </gui>
  <options>
    <listenAddress>tcp://${ipwrap(cluster_own_address)}:${notebook_sync_port}</listenAddress>
    <reconnectionIntervalS>5</reconnectionIntervalS>
    <minHomeDiskFree unit="MB">100</minHomeDiskFree>
    <setLowPriority>false</setLowPriority>
    <startBrowser>false</startBrowser>
    <!-- It contacts nobody but the hosts above. -->
    <globalAnnounceEnabled>false</globalAnnounceEnabled>
    <localAnnounceEnabled>false</localAnnounceEnabled>
    <relaysEnabled>false</relaysEnabled>
    <natEnabled>false</natEnabled>
    <stunKeepaliveStartS>0</stunKeepaliveStartS>
    <urAccepted>-1</urAccepted>
    <crashReportingEnabled>false</crashReportingEnabled>
    <autoUpgradeIntervalH>0</autoUpgradeIntervalH>
  </options>
</configuration>
