doc: Gives all files in a directory to one user, and keeps their modes. It follows no symbolic link.
args:
  path:
    type: path
    doc: The directory. It need not exist.
    example: /var/lib/etcd/cluster
  owner:
    doc: The user.
    example: etcd
probes:
  other:
    command: [sh, -c, '[ ! -d "$1" ] || [ -h "$1" ] || find "$1" -ignore_readdir_race ! -user "$2" -printf "%u, of %p" -quit', sh, "${path}", "${owner}"]
properties:
  owner:
    now: other?has_content?then(other, owner)
    wanted: owner
    steps: [{run: [chown, -hRP, --, "${owner}:", "${path}"]}]
footprint:
  - affects: ${path}
