doc: Moves aside files that keep a stopped dockerd from starting, and restarts a containerd that has lost its socket.
vars:
  # dockerd creates these files again. A database of bbolt has its magic number in one of its first two pages.
  list: |
    ! systemctl is-active --quiet docker.service || exit 0
    [ ! -e /etc/docker/key.json ] || [ -s /etc/docker/key.json ] || echo /etc/docker/key.json
    [ ! -d /run/docker.sock ] || echo /run/docker.sock
    pid=$(cat /run/docker.pid 2>/dev/null)
    ! grep -qsvx dockerd "/proc/$pid/comm" || echo /run/docker.pid
    networks=/var/lib/docker/network/files/local-kv.db
    [ -s $networks ] || exit 0
    words=$(od -An -tx4 -N $((2 * $(getconf PAGESIZE))) $networks) || exit
    case $words in *ed0cdaed*) ;; *) echo $networks ;; esac
  # The kernel still lists a socket whose file was deleted.
  lost: 'grep -q " $1$" /proc/net/unix && ! [ -S "$1" ] && systemctl is-active --quiet containerd.service || exit 1'
probes:
  unreadable: {command: [sh, -c, "${list}"]}
  socket_lost: {command: [sh, -c, "${lost}", sh, /run/containerd/containerd.sock], read: status}
properties:
  unusable_files:
    when: unreadable?has_content
    now: unreadable?replace("\n", ", ")
    wanted: '"moved aside"'
    steps: [{run: [sh, -c, 'for file in $1; do mv "$file" "$file.removed-$(date +%Y%m%dT%H%M%S)" || exit; done', sh, "${unreadable}"]}]
  containerd:
    when: socket_lost == 0
    now: '"without its socket"'
    wanted: '"restarted, which can end containers"'
    steps: [{run: [systemctl, restart, containerd.service]}]
footprint: []
