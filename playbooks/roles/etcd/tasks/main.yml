# In place of:
#     apt install etcd
#     etcd --name NAME --listen-peer-urls URL --listen-client-urls URLS --initial-cluster-token TOKEN --initial-cluster MEMBERS ...

# The packages, and with etcd_tls the certificates.
- import_tasks: install.yml
- import_tasks: repair.yml
# The members are the hosts of the group etcd. Their module writes the unit and /etc/etcd/etcd.env, with etcd_settings.
- import_tasks: members.yml
