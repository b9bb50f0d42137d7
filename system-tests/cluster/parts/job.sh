# shellcheck shell=bash
# The parts of the script notebook whose events happen while a job writes to SQLite and makes git commits: no commit that was copied
# leaves its branch, the database is sound, no deleted file returns, and one apply ends with 0.
#
#   emptied      a standby loses its files and its history, and gets a file of its own
#   crashed      the notebook's host is powered off, and returns after the notebook has moved
#   partitioned  the notebook's host is cut off while its job continues, and returns after the notebook has moved
#   updated      update.yml
#   halted       update.yml stops at a host that does not recover
#   merged       a backup, and its restore into the running cluster
# shellcheck disable=SC2154,SC2034 # the suite and its libraries share the variables

# Whether the branch on a host has reached the job's eighth commit, which follows its first git gc.
has_copy() {
  on "$1" "cd $files/job/.git && { cat refs/heads/main || cat packed-refs; }" | grep -Ff <(awk 'NR >= 8 { print $2 }' "$dir/commits")
}

# Notes the commits that must survive an event that follows now.
start_job() {
  eventually api api >/dev/null 2>&1
  find_notebook
  cell 'rm -f /tmp/stop; touch deleted-before deleted-after'
  "$lab" ssh "$host" "docker exec -i $container python3 -" <"$here/lib/job.py" >"$dir/commits" 2>"$dir/job-errors" &
  job=$!
  check "the standby has the files to delete" eventually on node0 test -e "$files/deleted-before"
  cell 'rm deleted-before'
  check "the job makes commits" eventually test -s "$dir/commits"
  check "each host gets them" eventually each_host has_copy
  awk -v now="$EPOCHSECONDS" 'NR == 8 { print "# the copies took at most", now - $1, "s" }' "$dir/commits"
  check "the job still runs" kill -0 "$job"
  awk 'NR <= 8 { print $2 }' "$dir/commits" >>"$dir/due"
}

work_goes_on() {
  cell 'rm deleted-after; cd job; git -c user.name=user -c user.email=user@example.com commit -q --allow-empty -m later' &&
    cell 'git -C job rev-parse HEAD' >>"$dir/due"
}

has_commits() {
  cell 'git -C job fsck --no-dangling >&2; git -C job rev-list main' >"$dir/branch" && test -s "$dir/due" && ! grep -vxFf "$dir/branch" "$dir/due"
}

has_same_files() {
  local list="cd $files && find . -type f -exec sha256sum {} + | sort"
  diff <(on "$1" "$list") <(on "$2" "$list")
}

finish() { # [PLAYBOOK...]
  ends_with 0 apply "${@:-playbooks/cluster.yml}"
  find_notebook
  cell 'touch /tmp/stop; sleep 3'
  kill "$job" 2>/dev/null
  check "the branch has all $(wc -l <"$dir/due") commits that are due" has_commits
  check "the database is sound" same ok "$(cell "python3 -c \"import sqlite3; print(*sqlite3.connect('job/results.db').execute('pragma integrity_check(result)').fetchone())\"")"
  check "no deleted file has returned" cell 'test ! -e deleted-before -a ! -e deleted-after'
  check "all hosts have the same files" eventually each_host has_same_files "$host"
}

# On Calico, only an apply releases the address of a lost host.
moves_away() {
  [[ $stack == swarm ]] || ends_with 4 apply playbooks/cluster.yml
  host=node$((3 - ${host#node}))
  check "the notebook moves to $host" eventually on "$host" "notebook-files status | grep '\"role\": \"writer\"'"
  container=$(on "$host" docker ps -q --filter volume=/run/secrets/jupyter-token)
  check "the work continues there" work_goes_on
}

emptied() {
  start_job
  on node0 "rm -rf $files/* $files/../history/*; runuser -u plumb-notebooks touch $files/stray"
  cell 'rm deleted-after'
  check "the notebook can read the standby's file" eventually cell 'ls earlier-versions/set-aside/*/stray'
  finish playbooks/{notebook-files,verify}.yml
  names "set-aside/.*'stray'"
  check "it is not among the live files" cell 'test ! -e stray'
}

crashed() {
  save lost.txt
  start_job
  local former=$host former_container=$container
  crash "$host"
  moves_away
  [[ $stack == mesos ]] || ends_with 4 apply playbooks/cluster.yml
  container=$former_container is_back
  check "the page is served through node0" serves_page node0
  check "the page is served through $host" serves_page "$host"
  [[ $stack == swarm ]] || ends_with 0 check playbooks/cluster.yml --limit "!$former"
  save lost.txt
  "$lab" up >"$dir/out" 2>&1
  check "the host gets the newer file" eventually on "$former" "sha256sum $files/lost.txt | grep $(sha256sum <"$dir/saved/lost.txt" | cut -c -64)"
  finish
  check "the work is there" has_work
}

partitioned() {
  start_job
  local link=vb-$machine_prefix$host former=$host
  ip link set "$link" nomaster
  moves_away
  ip link set "$link" master "$bridge"
  check "the work of the other side is set aside" eventually cell "ls earlier-versions/set-aside/*_$former/job/progress"
  finish
  names "Files of $former were set aside"
}

updated() {
  start_job
  local former=$host
  each_host boot_of >"$dir/boots"
  cell 'rm deleted-after'
  ends_with 0 apply playbooks/update.yml
  check "each host has rebooted" same "$(each_host boot_of | grep -cvxFf "$dir/boots")" 3
  check "the notebook has moved once" same "$(grep -c 'move the notebook' "$dir/out")" 1
  cut -d ' ' -f 2 "$dir/commits" >>"$dir/due"
  finish
  check "it runs on another host" test "$host" != "$former"
}

halted() {
  each_host boot_of >"$dir/boots"
  on node0 systemctl --quiet disable http-proxy
  ends_with 3 apply playbooks/update.yml -e update_patience=60
  names 'the service http-proxy is inactive'
  check "one host has rebooted" same "$(each_host boot_of | grep -cvxFf "$dir/boots")" 1
  on node0 systemctl --quiet enable --now http-proxy
}

merged() {
  start_job
  local backup=(-e "backup_file=$dir/cluster.gpg" -e backup_password=for-this-test)
  cell 'rm deleted-after; echo work >lost'
  ends_with 0 apply playbooks/backup.yml "${backup[@]}"
  mkdir -m 700 "$dir/backup"
  gpg --homedir "$dir/backup" --batch --quiet --no-autostart --pinentry-mode loopback --passphrase for-this-test --decrypt "$dir/cluster.gpg" |
    tar -xO ./notebooks.tar | tar -x --no-same-owner -C "$dir/backup" ./job
  check "the backup has the database" test -s "$dir/backup/job/results.db"
  check "the backup has the commits" git -C "$dir/backup/job" merge-base --is-ancestor "$(tail -n 1 "$dir/due")" main
  cell 'rm lost; sleep 5'
  cut -d ' ' -f 2 "$dir/commits" >>"$dir/due"
  ends_with 0 apply playbooks/restore.yml "${backup[@]}" -e restore=yes
  finish
  check "a file that was lost after the backup is back" cell 'grep -x work lost'
}
