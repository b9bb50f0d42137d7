doc: Gives all files in a directory to one user. It follows no symbolic link.
args:
  path:
    type: path
    doc: The directory. It need not exist.
    example: /var/lib/etcd/cluster
  owner:
    doc: The user.
    example: etcd
  writable:
    type: bool
    default: false
    doc: Whether the user must also be able to read and write all of them.
    example: true
vars:
  # -ignore_readdir_race does not cover a directory that a running job deletes.
  search: |
    [ -d "$1" ] && [ ! -h "$1" ] || exit 0
    { errors=$(LC_ALL=C find "$@" -quit 2>&1 >&3); } 3>&1 || ! printf '%s\n' "$errors" | grep -v ': No such file or directory$' >&2
probes:
  locked:
    command: [sh, -c, '${writable?then(search, "true")}', sh, "${path}", (, -type, d, '!', -perm, '-700', -o, '!', -perm, '-600', ), -printf, '%m, of %p']
  other:
    command: [sh, -c, "${search}", sh, "${path}", '!', -user, "${owner}", -printf, '%u, of %p']
properties:
  owner:
    now: other?has_content?then(other, owner)
    wanted: owner
    steps: [{run: [chown, -hRP, --, "${owner}:", "${path}"]}]
  mode:
    when: locked?has_content
    now: locked
    wanted: '"writable for " + owner'
    steps: [{run: [runuser, -u, "${owner}", --, chmod, -R, u+rwX, --, "${path}"]}]
footprint:
  - affects: ${path}
