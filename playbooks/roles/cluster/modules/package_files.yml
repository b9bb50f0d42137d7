doc: Reinstalls Debian packages whose programs or libraries are missing, were changed or cannot be executed.
args:
  name:
    type: list
    doc: The packages. One that is not installed is left alone.
    example: "[etcd-server]"
probes:
  damaged: {script: [package_files-list.sh, '${name?map(package -> package?keep_before("="))}'], concurrent: true}
properties:
  files:
    now: damaged?has_content?then("damaged (" + damaged?replace("\n", ", ") + ")", "as packaged")
    wanted: '"as packaged"'
    steps:
      - script: [package_files-reinstall.sh, '${name?filter(package -> damaged?contains(package?keep_before("=") + ": "))}']
footprint: []
