weave_nicknames: '${items2dict(weave_hosts?map(host -> {"key": host, "value": hostvars[host].weave_nickname!host}))}'

weave_addresses_program: /usr/local/sbin/weave-addresses
weave_addresses_options: >-
  ${["--weave", weave, "--hosts"] + weave_hosts?map(host -> weave_nicknames[host] + "=" + cluster_addresses[host])
  + ["--alive-ports"] + unique(weave_alive_ports?map(port -> port?string)) + ["--fixed"] + weave_fixed_addresses
  + ["--pinned"] + bool(ssh_containers)?then(cluster_ssh_containers?map(ssh -> (weave_nicknames[ssh.host]!ssh.host) + "=" + ssh.ip), [])}
