doc: Runs the scheduled backup on a host that has none with the present password or whose last one is missing or damaged, and warns if the last one has failed or lacks files.
args:
  directory: {type: path, doc: The directory of the backups., example: /var/backups/plumb-cluster/generations}
  unit_file: {type: path, doc: The file of the unit plumb-backup., example: /etc/systemd/system/plumb-backup.service}
  password_file: {type: path, doc: The file with the password., example: /etc/plumb-backup/password}
  host: {doc: "The name of the host, for the warning.", example: node0}
  moved_away: {type: bool, default: false, doc: Whether a backup that was made may be missing., example: true}
probes:
  last: {script: [first_backup.sh, "${directory}", "${password_file}"], concurrent: true}
  unit: {stat: "${unit_file}"}
  found: {command: [sh, -c, '[ ! -d "$1" ] || [ ! -e "$2" ] || find "$1" -name "*.gpg" -newer "$2" -print -quit', sh, "${directory}", "${password_file}"]}
  lacking: {file: "${directory}/newest.txt", regex: '^(It lacks .*)$'}
  ended: {command: [systemctl, show, --property=Result, --value, plumb-backup.service]}
expects:
  - that: ended == "success" || !found?has_content
    message: "The last scheduled backup of ${host} has failed. To see why, run there: journalctl -u plumb-backup -n 20"
  - that: "!lacking?has_content"
    message: "The last scheduled backup of ${host} is incomplete. ${lacking} ${directory}/newest.txt has the whole list."
properties:
  backup:
    when: unit.exists && !(moved_away && last?starts_with("missing"))
    now: found?has_content?then(last?has_content?then(last, "present"), "none")
    wanted: '"present"'
    steps:
      - run: [sh, -c, "# make a backup\nsystemctl start plumb-backup || { journalctl -qu plumb-backup -n 8 -o cat >&2; exit 1; }", sh]
footprint:
  - reads: ${unit_file}
  - reads: ${password_file}
