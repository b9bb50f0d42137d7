update_hosts: ${cluster_hosts}
update_upgrade: safe
update_patience: 600
update_may_lose_files: false
