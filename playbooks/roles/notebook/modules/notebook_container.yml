doc: Ends a notebook whose mounts no longer show the host's files or that has lost a program of its image, so that Mesos or the swarm starts another, and resumes a paused one.
args:
  mounts: {type: any, doc: "The mounts, each with source and target.", example: "[{source: /etc/token, target: /run/token}]"}
  only_with: {type: path, doc: The target of a mount that marks the containers., example: /home/calico}
  renewed: {type: list, default: [], doc: "In a check, the sources that earlier tasks would give a new content.", example: "[/etc/token]"}
  restored: {type: list, default: [], doc: "In a check, the sources that earlier tasks would copy from other hosts.", example: "[/etc/token]"}
vars:
  # Prints "ID STATE", and "ID old SOURCE" for each difference. A container keeps what it mounted at its start.
  # An overlay marks a deleted file with a device. "docker diff" would read the whole image, which can take a minute.
  list: |
    systemctl is-active --quiet docker.service || exit 0
    found=$(timeout 60 docker ps --filter "volume=$1" --filter 'name=^(mesos-|jupyter[.])' --quiet) || exit
    shift
    for id in $found; do
      shown=$(docker inspect --format '{{.State.Pid}} {{.State.Status}}' "$id") || continue
      echo "$shown" | { read -r pid state
        echo "$id $state"
        upper=$(sed -n 's|^[^/]*/ / .*upperdir=\([^,]*\).*|\1|p' "/proc/$pid/mountinfo")
        [ ! -d "$upper" ] || (cd "$upper" && find usr opt -type c -printf "$id old image without /%p\n" -quit 2>/dev/null)
        printf '%s\n' "$@" | while read -r source && read -r target; do
          ! grep -qsF " $target " "/proc/$pid/mountinfo" || [ "$source" -ef "/proc/$pid/root$target" ] ||
            cmp -s -- "$source" "/proc/$pid/root$target" || echo "$id old $source"
        done; }
    done
  lines: ${found?split("\n")?filter(line -> line?has_content)}
  stale: ${unique(renewed + difference(lines?filter(line -> line?contains(" old "))?map(line -> line?keep_after(" old ")), restored))}
  paused: ${lines?filter(line -> line?ends_with(" paused"))?map(line -> line?keep_before(" "))}
  outdated: ${unique(lines?filter(line -> line?contains(" old "))?map(line -> line?keep_before(" ")))}
probes:
  found: {command: [sh, -c, "${list}", sh, "${only_with}", "${flatten(mounts?map(mount -> [mount.source, mount.target]))}"]}
properties:
  container:
    when: paused?has_content
    now: '"paused"'
    wanted: '"running"'
    steps: [{run: [docker, unpause, "${paused}"]}]
  notebook:
    when: lines?has_content && stale?has_content
    now: '"runs with an old " + stale?join(", ")'
    wanted: '"restarted, which ends its kernels"'
    steps: [{run: [docker, stop, "${outdated}"]}]
footprint: []
