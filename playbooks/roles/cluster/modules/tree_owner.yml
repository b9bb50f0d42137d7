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
    script: [tree_owner.sh, '${writable?then(path, "")}', (, -type, d, '!', -perm, '-700', -o, '!', -perm, '-600', ), -printf, '%m, of %p']
  other:
    script: [tree_owner.sh, "${path}", '!', -user, "${owner}", -printf, '%u, of %p']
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
