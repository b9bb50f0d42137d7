# shellcheck shell=bash
# Compares hosts after a teardown with the same hosts before the cluster; after accept.sh.
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

# As the head of playbooks/teardown.yml lists them.
readonly kept_packages=(curl gpg iptables libsasl2-modules logrotate openssh-client openssl python3 rsync socat)

# What else stays: the records of dpkg, apt and ucf; backups by the tools for users; directories that containerd and npm make for
# others to use; docker's data directory, which the lab mounts, with the mode that docker gave it; plumb's own empty directories and list.
# The lab's link to containerd's store goes.
stays='var/lib/(dpkg|apt|ucf)/|etc/(group|gshadow|passwd|shadow|subuid|subgid)-|etc/cni|usr/local/lib/node_modules d|var/lib/(docker d|containerd l)'
readonly stays+='|var/lib/plumb(/daemons|/jobs|/unfinished)? d|var/lib/plumb/temporary( |$)'

teardown() {
  "$plumb" apply playbooks/teardown.yml -i "$inventory" -e teardown_notebooks=true "$@" >"$dir/out" 2>&1
  status=$?
}

# Notes the state to which a teardown must return. With the kept packages in it, the comparisons need no exception for their files.
looks_new() {
  check "the packages that stay are installed" "$plumb" run all -i "$inventory" -m apt \
    -a "name=$(IFS=, && echo "${kept_packages[*]}") update_cache=true install_recommends=false"
  forget_applies
  each_host manifest before
  run check "$@" --report "json=$dir/before" >"$dir/out"
  check "a check of new hosts ends with status 2" same "$status" 2
}

# The record of what was applied stays. With it, a check labels changes, and predicts some that are unknown on a new host.
forget_applies() {
  each_host on rm -f /var/lib/plumb/{applied,managed}
}

only_backups_stay() {
  # shellcheck disable=SC2016 # for the host's shell
  check "the newest backup stays, and its password opens it" each_host on 'gpg --homedir "$(mktemp -d)" --batch --quiet --no-autostart \
    --pinentry-mode loopback --passphrase-file /etc/plumb-backup/password --decrypt /var/backups/plumb-cluster/generations/newest >/dev/null'
  check "so does the record of its time" each_host on 'rm /var/lib/plumb-cluster/last-backup.json && rmdir /var/lib/plumb-cluster'
  each_host on rm -rf /etc/plumb-backup /var/backups/{plumb-cluster,etcd}
  is_gone "$@"
}

is_gone() {
  forget_applies
  check "a check reports what it reported of new hosts" same_report "$@"
  each_host manifest after
  check "and nothing is left but what is known to stay" each_host same_manifest
  teardown -e teardown=yes --report "json=$dir/report"
  check "a second teardown changes nothing" report nothing_to_do
}

same_report() {
  run check "$@" --report "json=$dir/after" >"$dir/out"
  python3 - "$dir/before" "$dir/after" <<'PYTHON'
import json, sys

def tasks(name):
    found = {}
    for task in json.load(open(name))["tasks"]:
        # A playbook can be imported more than once.
        results = found.setdefault((task["play"], task["task"], task["host"], str(task["item"]), task["at"]), [])
        results.append((task["status"], task["changes"]))
    return found

before, after = (tasks(name) for name in sys.argv[1:])
for task in sorted(set(before) | set(after)):
    if before.get(task) != after.get(task):
        print(task, before.get(task), after.get(task))
sys.exit(before != after or len(before) < 100)
PYTHON
}

# Without times: what was made and taken away changed its folder.
same_manifest() {
  local when
  for when in before after; do
    sed -E 's/ [0-9]+ [0-9]+[.][0-9]+ / /' "$dir/$1.$when" >"$dir/$1.$when.untimed"
  done
  diff "$dir/$1.before.untimed" "$dir/$1.after.untimed" | grep '^[<>]' | grep -vE "$stays" && return 1
  return 0
}
