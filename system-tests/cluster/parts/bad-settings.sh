# shellcheck shell=bash
# The part of the script cluster that gives each daemon a setting with which it does not start. The apply must quote the daemon's reason, leave
# all files as they were, and restart it on one host only. Every proxy must still serve the notebook, and at the end a check must be clean.
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

settings() {
  on "$1" 'find /etc/{etcd,docker,zookeeper,mesos,http-proxy,systemd/system} -type f -printf "%p %m %U:%G " -exec sha256sum {} ";" 2>/dev/null | sort'
}

# usage: taken_back UNIT PLAYBOOK VARIABLES REASON [RESTARTS]
taken_back() {
  # A second daemon that stays down could cost the quorum.
  ! part_has_failed || return
  each_host settings >"$dir/files"
  each_host on systemctl show -P InvocationID "$1" >"$dir/processes"
  ends_with 3 apply "playbooks/$2.yml" -e "$3"
  names "$4"
  names "the daemon runs with them"
  check "all hosts have their former files" diff "$dir/files" <(each_host settings)
  check "$1 runs on all hosts" each_host on systemctl is-active "$1"
  check "it has restarted on ${5-1} of them" same "$(each_host on systemctl show -P InvocationID "$1" | grep -cvxFf "$dir/processes")" "${5-1}"
  part_has_failed || check "each proxy serves the notebook" eventually each_host serves_page
}

bad_settings() {
  taken_back http-proxy proxy '{http_proxy_port: 88888}' 'options.port should be'
  taken_back docker docker '{docker_settings: {registry-mirrors: [no mirror]}}' 'invalid mirror' 0
  taken_back docker docker '{docker_settings: {log-driver: journald, log-opts: {max-size: 10m}}}' "unknown log opt 'max-size'"
  taken_back etcd etcd '{etcd_settings: {ETCD_HEARTBEAT_INTERVAL: "5000"}}' 'should be at least as 5 times'
  # The word credentials is masked, because a file with no_log has it.
  taken_back mesos-master mesos '{mesos_master_flags: {credentials: /etc/mesos/missing}}' 'Failed to read .*/etc/mesos/missing'
  # An earlier task writes the unit on all hosts.
  taken_back zookeeper zookeeper '{zookeeper_java_opts: -Xmx1k}' 'Too small maximum heap'
  ends_with 0 check playbooks/cluster.yml
}
