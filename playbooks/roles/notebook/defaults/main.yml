# Defaults for the notebook's files and page. roles/cluster/defaults/main.yml has the directory, its owner and the port.

# How many days the history reaches back; 0 is no limit.
notebook_versions_days: 30
# The megabytes that earlier versions may take on each host, beside the files and their newest snapshot.
notebook_history_size: 2048
# How long an apply waits for the page, and for a copy that makes no progress, in seconds.
notebook_patience: 180
# The notebook, as seen from a host of the group proxy.
notebook_url: http://127.0.0.1:${http_proxy_port}${cluster_notebook_path}
# How you run a command on a host, for the hint at the end of a run.
notebook_run_command: plumb run ${inventory_hostname} -a
# Whether teardown.yml deletes the notebook's files.
teardown_notebooks: false
