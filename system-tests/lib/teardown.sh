# shellcheck shell=bash
# Compares hosts after a teardown with new ones; after stack.sh.
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

# As the head of playbooks/teardown.yml lists them.
readonly kept_packages=(curl gpg iptables libsasl2-modules logrotate openssh-client openssl python3 rsync socat zstd)

# What else stays: the records of dpkg, apt and ucf; backups by the tools for users; directories that containerd and npm make for
# others to use; docker's data directory, which the lab mounts, with the mode that docker gave it; plumb's own empty directories and list.
# The lab's link to containerd's store goes.
stays='var/lib/(dpkg|apt|ucf)/|etc/(group|gshadow|passwd|shadow|subuid|subgid)-|etc/cni|usr/local/lib/node_modules d|var/lib/(docker d|containerd l)'
readonly stays+='|var/lib/plumb(/daemons|/jobs|/unfinished)? d|var/lib/plumb/temporary( |$)'

teardown() {
  ends_with 0 apply playbooks/teardown.yml -e teardown=yes -e teardown_notebooks=true
}

only_backups_stay() {
  # shellcheck disable=SC2016 # for the host's shell
  check "the newest backup stays, and its password opens it" each_host on 'gpg --homedir "$(mktemp -d)" --batch --quiet --no-autostart \
    --pinentry-mode loopback --passphrase-file /etc/plumb-backup/password --decrypt /var/backups/plumb-cluster/generations/newest >/dev/null'
  check "so does the record of its time" each_host on 'rm /var/lib/plumb-cluster/last-backup.json && rmdir /var/lib/plumb-cluster'
  each_host on rm -rf /etc/plumb-backup /var/backups/{plumb-cluster,etcd}
  is_gone
}

is_gone() {
  # The record of what was applied stays. With it, a check labels changes, and predicts some that are unknown on a new host.
  each_host on rm -rf /var/lib/plumb/{applied,managed,downloads}
  note_state after
  teardown
  check "a second teardown changes nothing" report nothing_to_do
  # With the kept packages, the comparisons need no exception for their files.
  reset_lab_with "${kept_packages[@]}"
  note_state before
  check "a check reports what it reports of new hosts" same_report
  check "and nothing is left but what is known to stay" each_host same_manifest
}

note_state() {
  ends_with 2 check playbooks/cluster.yml
  mv "$dir/report" "$dir/$1"
  each_host manifest "$1"
}

same_report() {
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

# Without times and the machine's id, in which new hosts differ too.
same_manifest() {
  local common='s/ [0-9]+ [0-9]+[.][0-9]+ / /; /  etc.machine-id$/d'
  ! grep '^[<>]' <(diff <(sed -E "$common" "$dir/$1.before") <(sed -E "$common" "$dir/$1.after")) | grep -vE "$stays"
}
