doc: Requires what a running dockerd needs to start a container, and restores its directories.
args:
  host: {default: a host, doc: "The name of the host, for a warning.", example: node0}
vars:
  lines: ${found?split("\n")}
  directories: ${lines?filter(line -> line?starts_with("directory "))?map(line -> line?keep_after(" "))}
  runtime: ${found?keep_after("runtime ")?keep_before("\n")}
  damaged_root: ${found?keep_after("layer ")}
probes:
  found: {script: [docker_runtime.sh], concurrent: true}
expects:
  - that: '!lines?seq_contains("socket")'
    message: |
      On ${host}, each user can become root through docker's socket. If that is intended, set SocketMode=0666 in a drop-in of docker.socket. Otherwise run there:
          chmod o= /run/docker.sock
properties:
  directories:
    when: directories?has_content
    now: '"without " + directories?join(", ")'
    wanted: '"created"'
    steps: [{run: [mkdir, -p, -m, '710', --, "${directories}"]}]
  mounts:
    when: lines?seq_contains("mounts")
    now: '"hidden from containerd"'
    wanted: '"shared with the host"'
    refuse: |
      dockerd has its own mount namespace, so no container can start. Remove MountFlags, PrivateTmp and similar settings from the files that
      "systemctl cat docker" prints, and run: systemctl daemon-reload && systemctl restart docker
  runc:
    when: runtime?has_content
    now: runtime + " is no container runtime"
    wanted: '"a container runtime"'
    refuse: docker starts containers with ${runtime}, which does not answer as runc. Rename or repair it.
  layers:
    when: damaged_root?has_content
    now: '"missing in " + damaged_root + "/overlay2"'
    wanted: '"complete"'
    refuse: |
      Files of docker's images are missing. This moves all images and containers of the host aside, and keeps its volumes:
          systemctl stop docker.socket docker && cd ${damaged_root} && mv -t "$(mktemp -d removed-XXXX)" containers image overlay2
      Then apply again.
footprint: []
