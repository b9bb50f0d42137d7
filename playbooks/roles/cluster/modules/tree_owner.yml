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
probes:
  locked:
    command:
      - sh
      - -c
      - '[ "$2" = false ] || [ ! -d "$1" ] || [ -h "$1" ] || find "$1" -ignore_readdir_race "(" -type d ! -perm -700 -o ! -perm -600 ")" -printf "%m, of %p" -quit'
      - sh
      - ${path}
      - ${writable?c}
  other:
    command: [sh, -c, '[ ! -d "$1" ] || [ -h "$1" ] || find "$1" -ignore_readdir_race ! -user "$2" -printf "%u, of %p" -quit', sh, "${path}", "${owner}"]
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
