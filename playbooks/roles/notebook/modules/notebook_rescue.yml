doc: Copies the home directory out of a running notebook that has no volume for it. notebook-sync adds the copy to the shared files.
args:
  home: {type: path, doc: The directory in the container., example: /home/calico}
  address: {doc: The address of the notebook on Mesos., example: 192.0.2.100}
  dir: {type: path, doc: The directory on the host., example: /var/lib/plumb-notebooks}
  freeze:
    type: bool
    default: false
    doc: Whether to pause the container first and leave it so, because it is about to be replaced and must accept no more work.
    example: true
vars:
  mark: ${freeze?then("frozen", "copied")}
probes:
  containers: {script: [notebook_rescue-list.sh, "${home}", "${address}", "${dir}", "${mark}"], concurrent: true}
properties:
  work:
    when: containers?has_content
    now: '"in the container"'
    wanted: '"copied to " + dir + freeze?then("; the notebook is paused until it is replaced", "")'
    steps: [{script: [notebook_rescue-copy.sh, "${home}", "${dir}", "${mark}", "${containers}"]}]
footprint:
  - affects: ${dir}/incoming
