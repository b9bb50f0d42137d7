# shellcheck shell=bash
# The parts of the script project that change its running cluster.
#
#   notebook   no zombie, no trash, and shared memory
#   backups    generations, what was set aside, and the age that plumb status accepts
#   felix      a Felix that keeps crashing fails the run
#   changes    three steps, each of which builds on the one before it, and ends with the saved work and a clean check:
#
#   planned    one saved plan: a dockerd flag, a line of the Dockerfile, a package and a further image, an etcd setting,
#              a pool, a service, and the notebook's host leaving the agents
#   moved      another notebook_dir; that agent returns, a member leaves etcd, and two masters leave
#   range      another container_cidr is refused, and works by the procedure that the refusal names; the member and the masters return
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

notebook() {
  enter
  find_notebook
  # shellcheck disable=SC2016 # for the container's shell
  check "a background job that has ended is gone" cell 'pid=$(sh -c "sleep 1 >/dev/null 2>&1 & echo \$!")
    for _ in $(seq 60); do kill -0 "$pid" || exit 0; sleep 1; done; exit 1'
  check "100 MB fit into shared memory" cell 'head -c 100000000 /dev/zero >/dev/shm/test && rm /dev/shm/test'
  cell 'echo data >deleted.csv'
  check "the file browser deletes a file" api api/contents/deleted.csv -X DELETE
  check "it is not among the live files" same "$(cell 'find . -name deleted.csv')" ''
}

changes() {
  enter
  planned
  part_has_failed || moved
  part_has_failed || range
  leaves_hosts_spent
}

planned() {
  find_notebook
  local former=$host
  set_variable docker_settings '{max-concurrent-downloads: 5}'
  set_variable jupyter_packages '[python3-tabulate]'
  echo 'ENV LESSON=5' >>templates/jupyter/Dockerfile.ftl
  mkdir -p templates/tool
  # shellcheck disable=SC2016 # for the template
  printf '%s\n' 'FROM ${base_image}' 'CMD ["sleep", "infinity"]' >templates/tool/Dockerfile.ftl
  set_variable container_images '[{name: "tool:latest", build: {template: tool/Dockerfile.ftl}}]'
  set_variable etcd_settings '{ETCD_AUTO_COMPACTION_RETENTION: 1h}'
  set_variable calico_pools '[{cidr: 198.51.100.0/24, network: batch}]'
  set_variable mesos_services "[$(sed -n 's/^  - \({name: jupyter\)/\1/p' "$here/../playbooks/roles/mesos_service/defaults/main.yml"), \
    {name: tool, image: 'tool:latest', network: batch, ip: 198.51.100.7, cpus: 0.1, mem: 32}]"
  # shellcheck disable=SC2048,SC2086 # the other hosts
  set_group mesos_agent ${hosts[*]/$former/}
  plumb_ends 2 plan site.yml -o .plumb/changes.plan
  names '^ +\+ENV LESSON=5'
  names "ends the notebook's kernels"
  plumb_ends 0 apply --plan .plumb/changes.plan --allow-declared
  is_whole
  find_notebook
  # shellcheck disable=SC2016 # for the container's shell
  check "the notebook has the line and the package" cell 'test "$LESSON" = 5 && python3 -c "import tabulate"'
  check "all hosts have the further image" each_host on docker image inspect tool:latest
  check "the service answers in the new pool" on "$former" ping -c 1 -w 60 198.51.100.7
  check "$former has no agent and no task" on "$former" '! systemctl is-active mesos-agent && ! docker ps | grep mesos-'
}

# Independent changes share a run, because each run takes minutes.
moved() {
  cp inventory/hosts.yml "$dir/inventory"
  sed -i '/^    node2:/a\      etcd_state: absent' inventory/hosts.yml
  plumb_ends 0 apply playbooks/etcd.yml -e cluster_allow_even=true
  cat "$dir/inventory" >inventory/hosts.yml
  set_variable cluster_allow_even true
  set_group etcd node0 node1
  set_group mesos_agent node0 node1 node2
  set_group mesos_master node0
  is_refused "plumb run node1 -m service -a 'name=mesos-master state=stopped enabled=false'"
  plumb_ends 0 run node1,node2 -m service -a 'name=mesos-master state=stopped enabled=false'
  set_variable notebook_dir /srv/notebooks
  on node2 'mkdir -p /srv/notebooks/files && echo other >/srv/notebooks/files/other'
  plumb_ends 6 apply playbooks/notebook-files.yml
  names 'which has other ones'
  on node2 rm -r /srv/notebooks
  plumb_ends 0 up
  is_whole
  # Until its service has the new mounts, the notebook is launched with the old ones, and docker creates those again.
  check "the former directory has no files" each_host on '! find /var/lib/plumb-notebooks ! -type d 2>/dev/null | grep .'
  check "etcd has two members" same "$(etcdctl member list | wc -l)" 2
  check "all hosts are agents" each_host on systemctl is-active mesos-agent
}

range() {
  set_variable container_cidr 203.0.113.0/24
  set_variable jupyter_address 203.0.113.100
  set_group etcd node0 node1 node2
  set_group mesos_master node0 node1 node2
  is_refused 'plumb apply playbooks/remove-network.yml -e remove_network=yes && plumb up'
  plumb_ends 0 apply playbooks/remove-network.yml -e remove_network=yes
  plumb_ends 0 up -e mesos_allow_registry_loss=true
  is_whole
  find_notebook
  check "the notebook is in the new range" on "$host" "docker inspect $container | grep '\"IPAddress\": \"203[.]0[.]113[.]'"
  check "etcd has three members" same "$(etcdctl member list | wc -l)" 3
  check "all hosts are masters" each_host on systemctl is-active mesos-master
}

backups() {
  local standby top=${files%/*} aside
  enter
  find_notebook
  standby=$([[ $host == node0 ]] && echo node1 || echo node0)
  on "$standby" "runuser -u plumb-notebooks -- sh -c 'echo work >$top/files/last-save.txt'"
  check "a file of a standby is set aside" eventually on "$standby" "ls $top/history/set-aside/*/last-save.txt"
  set_variable backup_generations 2
  plumb_ends 0 apply playbooks/backup-schedule.yml
  check "three more backups succeed" on "$standby" 'for _ in 1 2 3; do sleep 1; systemctl start plumb-backup || exit; done'
  check "two stay" same "$(on "$standby" "ls $generations/*.gpg | wc -l")" 2
  plumb_ends 0 run "$standby" -m fetch -a "src=$generations/newest dest=$PWD/.plumb/cluster.gpg flat=true"
  plumb_ends 0 run "$standby" -m fetch -a "src=/etc/plumb-backup/password dest=$PWD/.plumb/backup-password flat=true"
  mkdir -p "$dir/keys"
  gpg --homedir "$dir/keys" --batch --quiet --no-autostart --pinentry-mode loopback --passphrase-file .plumb/backup-password \
    --decrypt .plumb/cluster.gpg 2>/dev/null | tar -xO ./set-aside.tar | tar -t >"$dir/out"
  names last-save.txt
  aside=$(on "$standby" "ls $top/history/set-aside")
  on "$standby" "notebook-files discard set-aside/$aside" >/dev/null
  each_host on "sed -i -E 's/(\"time\": *)[0-9]+/\\11000/' /var/lib/plumb-cluster/last-backup.json"
  plumb_ends 2 status
  names 'the last backup is [0-9]+ hours old'
  each_host on systemctl start plumb-backup
  plumb_ends 0 status
}

felix() {
  local kill='grep -lsx calico-felix /proc/[0-9]*/comm | cut -d/ -f3 | xargs -r kill -KILL'
  enter
  # The first crash must precede the run, which accepts an old Felix at once.
  on node1 "$kill; systemd-run --quiet --collect --unit=crash-felix sh -c 'while sleep 4; do $kill; done'"
  plumb_ends 3 apply playbooks/verify.yml
  names "Felix has ended twice"
  on node1 systemctl stop crash-felix
  plumb_ends 0 apply playbooks/verify.yml
}

# ---- helpers

is_refused() {
  plumb_ends 6 up
  names "$1"
  check "nothing has changed" lacks 'changed=[1-9]'
}

set_variable() {
  sed -i "/^    $1:/d" inventory/hosts.yml
  echo "    $1: $2" >>inventory/hosts.yml
}

# usage: set_group GROUP HOST...
set_group() {
  sed -i "/^    $1:/,/^    [a-z]/{/^        node/d; s/^      hosts:/&$(printf '\\n        %s:' "${@:2}")/}" inventory/hosts.yml
}
