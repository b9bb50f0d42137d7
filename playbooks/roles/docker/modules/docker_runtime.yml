doc: Requires what a running dockerd needs to start a container, and restores its directories.
vars:
  # Prints "KIND PATH". dockerd creates its directories only when it starts, and answers without them.
  list: |
    pid=$(systemctl show --property=MainPID --value docker.service) || exit
    [ "$pid" != 0 ] || exit 0
    containerd=$(systemctl show --property=MainPID --value containerd.service) || exit
    [ "$containerd" = 0 ] || [ "/proc/$pid/ns/mnt" -ef "/proc/$containerd/ns/mnt" ] || ! grep -qa -e --containerd= "/proc/$pid/cmdline" ||
      [ "$(systemctl show --property=MountFlags --value docker.service)" = shared ] || [ "/proc/$pid/ns/mnt" -ef /proc/1/ns/mnt ] || echo mounts
    runc=$(command -v runc) && ! "$runc" --version 2>&1 | grep -q '^spec: ' && echo runtime "$runc"
    root=$(find "/proc/$pid/fd" -lname '*/volumes/metadata.db*' -printf '%l' -quit 2>/dev/null)
    root=$(dirname "$(dirname "$root")")
    [ "$root" != . ] || exit 0
    [ -d "$root/containers" ] || echo directory "$root/containers"
    [ -d "$root/tmp" ] || grep -qa DOCKER_TMPDIR= "/proc/$pid/environ" || echo directory "$root/tmp"
    for file in "$root"/image/overlay2/layerdb/sha256/*/cache-id; do
      [ -s "$file" ] || continue
      link=
      { read -r id <"$file"; read -r link <"$root/overlay2/$id/link"; } 2>/dev/null
      [ -n "$link" ] && [ -d "$root/overlay2/l/$link" ] || [ ! -e "$file" ] || { echo layer "$root"; break; }
    done
  lines: ${found?split("\n")}
  directories: ${lines?filter(line -> line?starts_with("directory "))?map(line -> line?keep_after(" "))}
  runtime: ${found?keep_after("runtime ")?keep_before("\n")}
  damaged_root: ${found?keep_after("layer ")}
  refuse: "# refuse to repair docker\ncat >&2; exit 1"
probes:
  found: {command: [sh, -c, "${list}"]}
properties:
  directories:
    when: directories?has_content
    now: '"without " + directories?join(", ")'
    wanted: '"created"'
    steps: [{run: [mkdir, -p, -m, '710', --, "${directories}"]}]
  mounts:
    when: lines?seq_contains("mounts")
    now: '"hidden from containerd"'
    wanted: '"refused until dockerd shares the mounts of the host"'
    steps:
      - run: [sh, -c, "${refuse}"]
        input: |
          dockerd has its own mount namespace, so no container can start. Remove MountFlags, PrivateTmp and similar settings from the files that
          "systemctl cat docker" prints, and run: systemctl daemon-reload && systemctl restart docker
  runc:
    when: runtime?has_content
    now: runtime + " is no container runtime"
    wanted: '"refused until you rename or repair that file"'
    steps: [{run: [sh, -c, "${refuse}"], input: "docker starts containers with ${runtime}, which does not answer as runc. Rename or repair it."}]
  layers:
    when: damaged_root?has_content
    now: '"missing in " + damaged_root + "/overlay2"'
    wanted: '"refused until you move the images aside"'
    steps:
      - run: [sh, -c, "${refuse}"]
        input: |
          Files of docker's images are missing. This moves all images and containers of the host aside, and keeps its volumes:
              systemctl stop docker.socket docker && cd ${damaged_root} && mv -t "$(mktemp -d removed-XXXX)" containers image overlay2
          Then apply again.
footprint: []
