# title: bring back the rules of docker
# usage: RUN.PROJECT.HOST
# dockerd loads its rules only when it starts. If the run has removed them, this prints "restarted", or else "lost".
# include engine/drift/record-directory.sh
export PATH="$PATH:/usr/sbin:/sbin" DOCKER_HOST=unix:///var/run/docker.sock
has_rules() {
  nft list table ip docker-bridges || { iptables -S FORWARD | grep -q DOCKER && iptables -t nat -S PREROUTING | grep -q DOCKER; }
} >/dev/null 2>&1
grep -qsE '^-A FORWARD .*DOCKER|^table ip docker-bridges' "$d/undo/$1/due.iptables" "$d/undo/$1/due.nft" || exit 0
{ ! has_rules && systemctl is-active --quiet docker.service && read -r pid </var/run/docker.pid || [ "${pid-}" ]; } || exit 0
! cat "/proc/$pid/cmdline" /etc/docker/daemon.json 2>/dev/null | tr -d '\0\n\t "' | grep -q 'iptables[:=]false' || exit 0
running=$(docker ps --quiet) || { echo lost; exit 0; }
# shellcheck disable=SC2086 # a list of IDs
if [ "$running" ] && [ "$(docker info --format '{{.LiveRestoreEnabled}}')" != true ] &&
  docker inspect --format '{{.HostConfig.AutoRemove}}' $running | grep -q true
then
  # The restart would delete such a container.
  echo lost
  exit 0
fi
systemctl reset-failed docker.service
systemctl restart docker.service
# shellcheck disable=SC2086 # as above
[ -z "$running" ] || docker start $running >/dev/null 2>&1
if has_rules; then echo restarted; else echo lost; fi
