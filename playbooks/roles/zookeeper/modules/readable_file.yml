doc: Gives a file the mode 0644 if a user cannot read it.
args:
  path: {type: path, doc: The file. It need not exist., example: /etc/zookeeper/conf/zoo.cfg}
  user: {doc: The user., example: zookeeper}
probes:
  found: {stat: "${path}"}
  text: {file: "${path}"}
  denied: {command: [sh, -c, '[ ! -e "$1" ] || runuser -u "$2" -- test -r "$1"', sh, "${path}", "${user}"], read: status}
properties:
  mode:
    when: denied != 0 && found.kind == "file"
    now: found.mode
    wanted: '"0644"'
    # Unlike chmod, a write follows no link that the user could put there.
    steps: [{write: "${path}", content: "${text}\n", mode: '0644'}]
footprint: [{adjusts: "${path}"}]
