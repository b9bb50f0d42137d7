# Variables of update.yml.

# The hosts to update. The others must be reachable too, so use this instead of --limit.
update_hosts: ${cluster_hosts}
# safe removes no package; full may do so.
update_upgrade: safe
# How long to wait for a host and for the cluster to recover, in seconds.
update_patience: 600
# Whether to update although notebook_keep_files is false.
update_may_lose_files: false
