# The functions that the suites of this directory share. Source lib/accept.sh first.
# shellcheck shell=bash
# shellcheck disable=SC2016 # the host or plumb expands what is in single quotes
# shellcheck disable=SC2034,SC2154 # the suites and lib/accept.sh share the variables

login=()

# ends STATUS WORD...
ends() {
  (cd "$dir/project" && "$plumb" "${@:2}" -i "$inventory" -l node0 --keep-undo 5 --lock-timeout 60 "${login[@]}") >"$dir/out" 2>&1
  check "plumb ${*:2} ends with $1" same $? "$1"
}

prints() { check "it prints: $1" grep -F -- "$1" "$dir/out"; }

packages() {
  check "the host has $*" on node0 "dpkg -s $* >/dev/null ||
    { apt-get -qq update && DEBIAN_FRONTEND=noninteractive apt-get -qqy install --no-install-recommends $*; }"
}

# host FUNCTION: runs a function of host.sh as root.
host() { { cat "$here/hosts/servers/host.sh" && echo "$*"; } | "$lab" ssh node0 sh -es; }

# as USER PORT LINE: logs in without plumb.
# shellcheck disable=SC2154 # the lab's library sets lab_dir
as() {
  ssh -nF none -o BatchMode=yes -o ConnectTimeout=5 -o UserKnownHostsFile="$lab_dir/known_hosts" -i "$lab_dir/key" -l "$1" -p "$2" "$(address_of node0)" "$3"
}

# project [PLAYBOOK]: a project outside this repository, whose other playbooks a prune would check too.
# shellcheck disable=SC2154 # the lab's library sets lab_dir
project() {
  rm -rf "$dir/project"
  mkdir -p "$dir/project/tree/sub"
  cp "$lab_dir/key.pub" "$dir/project"
  echo text | tee "$dir/project/tree/a b" >"$dir/project/tree/sub/ü.txt"
  (($# == 0)) || cp "$here/hosts/servers/$1" "$dir/project/site.yml"
}

# tasks TASK...
tasks() {
  {
    echo '- {hosts: node0, become: true, gather_facts: false, handlers: [{name: sshd, service: {name: ssh, state: restarted}}], tasks: ['
    printf '   {%s},\n' "$@"
    echo '  ]}'
  } >"$dir/project/site.yml"
}

# everyday NAME [ROOT]: records the files after the apply, the undo and the prune.
everyday() {
  project everyday.yml
  check "the files are prepared" host prepare_files "${2-}"
  host file_state "${2-}" >"$dir/before"
  ends 0 apply site.yml
  host file_state "${2-}" >"$dir/$1"
  ends 0 check site.yml
  ends 0 undo last --partial
  check "the undo restores all but the unpacked files" diff "$dir/before" <(host file_state "${2-}" | grep -v unpacked/)
  ends 0 apply site.yml
  tasks 'ping: {}'
  ends 0 prune site.yml --yes
  host file_state "${2-}" >>"$dir/$1"
}

gnu() {
  packages acl
  [[ -s $dir/gnu ]] || everyday gnu
}

readonly ops=('user: {name: ops}' "authorized_key: {user: ops, key: \"\${file('key.pub')}\"}" 'sudoers: {name: ops, user: ops, commands: [ALL]}')
readonly no_root='copy: {dest: /etc/ssh/sshd_config.d/00-root.conf, content: "PermitRootLogin no\n"}, notify: sshd'
readonly port='copy: {dest: /etc/ssh/sshd_config.d/00-port.conf, content: "Port 2222\n"}, notify: sshd'
readonly open_port='ufw: {rule: allow, port: "2222"}' firewall='ufw: {state: enabled, default: deny}' flush='meta: flush_handlers'

# hardens USER PORT TASK...: afterwards that login works, and root's on port 22 does not.
hardens() {
  tasks "${@:3}"
  ends 0 apply site.yml
  as root 22 true 2>/dev/null
  check "the old login has ended" same $? 255
  check "$1 manages the host on port $2" as "$1" "$2" 'sudo sh -c "rm -f /etc/ssh/sshd_config.d/00-????.conf; ufw --force reset; systemctl reset-failed; systemctl restart ssh"'
}
