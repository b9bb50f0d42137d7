doc: Requires that a running notebook can start its Python kernel, and restores the temporary directories of its container.
args:
  only_with: {type: path, doc: The target of a mount that marks the containers., example: /home/calico}
  files: {type: path, doc: The notebook's home directory on the host., example: /var/lib/plumb-notebooks/files}
  uid: {type: int, doc: The id of the notebook's user., example: 1000}
vars:
  id: ${found?keep_before(" ")}
  kind: ${found?keep_after(" ")?keep_before(" ")}
  detail: ${found?keep_after(" ")?keep_after(" ")}
probes:
  found: {script: [notebook_kernel.sh, "${only_with}"], concurrent: true}
properties:
  temporary_directories:
    when: kind == "directories"
    now: '"not writable"'
    wanted: '"writable"'
    steps:
      - run: [docker, exec, --user, root, "${id}", sh, -c, 'install -d -m 1777 /tmp && mkdir -p "$JUPYTER_RUNTIME_DIR" && chown -h "$0" "$JUPYTER_RUNTIME_DIR"', "${uid}"]
      - run: [docker, exec, "${id}", sh, -c, 'chmod 700 "$JUPYTER_RUNTIME_DIR"']
  kernel:
    when: kind == "kernel" || kind == "container"
    now: '"cannot start (" + detail + ")"'
    wanted: '"starts"'
    refuse: |
      The notebook cannot start a kernel: ${detail}
      If the cause is a file of its home directory, rename it in ${files}. Otherwise replace the container, which ends its kernels:
          docker stop ${id}
footprint:
  - {observes: running containers}
  - {observes: swarm service, name: jupyter}
  - {observes: running service, name: [docker.service]}
