notebook_user: plumb-notebooks
notebook_program: /usr/local/lib/plumb-notebooks/notebook_sync.py
notebook_config: /etc/plumb-notebooks/config.xml
notebook_unit_file: /etc/systemd/system/notebook-sync.service
notebook_command: ["${notebook_program}", "--dir=${notebook_dir}", "--config=${notebook_config}"]

# Syncthing's id by host. A host that this run does not reach keeps the id under which the others know it.
notebook_reports: ${ansible_play_hosts?map(host -> from_json(hostvars[host].notebook_ids.stdout) + {"host":host})}
notebook_devices: >-
  ${items2dict(flatten(notebook_reports?map(report -> dict2items(report.known)))) + from_json(notebook_ids.stdout).known
  + items2dict(notebook_reports, "host", "own")}
