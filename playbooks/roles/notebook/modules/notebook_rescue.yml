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
  list: |
    systemctl is-active --quiet docker.service || exit 0
    ids=$(timeout 60 docker ps --quiet) || { echo 'dockerd does not answer. To restart it: systemctl restart docker docker.socket' >&2; exit 1; }
    [ -z "$ids" ] || docker inspect --format '{{.Id}} {{.State.Status}} {{.Config.WorkingDir}}
      service={{index .Config.Labels "com.docker.swarm.service.name"}} {{range .NetworkSettings.Networks}}ip={{.IPAddress}} {{end}}
      {{range .Mounts}}mount={{.Destination}} {{end}}' $ids | paste -d ' ' - - - | while read -r id state directory rest; do
      [ "$directory" = "$1" ] || continue
      case " $rest " in *" mount=$1 "*) continue ;; *" service=jupyter "* | *" ip=$2 "*) ;; *) continue ;; esac
      [ -e "$3/.$4-$id" ] && [ "$4,$state" != frozen,running ] || echo "$id"
    done
  # Status 1 of tar is for a file that changed meanwhile. Jupyter's runtime files have the token.
  copy: |
    set -e
    umask 022
    [ -d "$2" ] || install -d -m 750 -- "$2"
    mkdir -p -- "$2/incoming"
    for id in $4; do
      [ "$3,$(docker inspect --format '{{.State.Status}}' "$id")" != frozen,running ] || docker pause "$id"
      root=/proc/$(docker inspect --format '{{.State.Pid}}' "$id")/root
      tar -cf "$2/.rescue" --format=posix --one-file-system --exclude=./.local/share/jupyter/runtime -C "$root$1" . || [ $? = 1 ]
      sync -- "$2/.rescue"
      mv -T -- "$2/.rescue" "$2/incoming/$(date +%s%N).tar"
      touch -- "$2/.$3-$id"
    done
probes:
  containers: {command: [sh, -c, "${list}", sh, "${home}", "${address}", "${dir}", "${mark}"]}
properties:
  work:
    when: containers?has_content
    now: '"in the container"'
    wanted: '"copied to " + dir + freeze?then("; the notebook is paused until it is replaced", "")'
    steps: [{run: [sh, -c, "${copy}", sh, "${home}", "${dir}", "${mark}", "${containers}"]}]
footprint:
  - affects: ${dir}/incoming
