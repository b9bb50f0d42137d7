# The mask has taken the place of the unit's file.
- name: unmask etcd
  command: # noqa: command-instead-of-module -- a new host has no such unit yet
    argv: [systemctl, unmask, --, "${etcd_unit}.service"]
    onlyif: test ${quote("/etc/systemd/system/" + etcd_unit + ".service")} -ef /dev/null
  when: etcd_state == "present"

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: "${etcd_unit}"}

- name: give etcd its data
  tree_owner: {path: "${etcd_data_dir}", owner: etcd, writable: true}

# Unlike the port for clients, this one answers without a quorum.
- name: restart an etcd that hangs
  answering_daemon:
    name: ${etcd_unit}
    request: >-
      ${["curl", "-q", "--noproxy", "*"]
      + bool(etcd_tls)?then(["--cacert", "/etc/etcd/tls/ca.crt", "--cert", member + ".crt", "--key", member + ".key"], [])
      + [bool(etcd_tls)?then("https://", "http://") + etcd_address + ":" + etcd_peer_port + "/version"]}
  vars: {member: "/etc/etcd/tls/member-${etcd_unit}"}
  when: etcd_state == "present"
