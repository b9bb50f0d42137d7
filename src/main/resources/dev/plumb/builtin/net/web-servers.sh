# title: find the web servers
# Sends no request. Prints "server PROGRAM ROOT seen|unseen own|contained" for each, followed by lines that begin with
# "word", "socket", "unix", "address" or "vhost". ROOT is "-" for that of the host. Other lines are of the host:
# "published ADDRESS PORT CONTAINER_ADDRESS CONTAINER_PORT", "open PORT", and "workers IDS" of nginx.
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
set -f
command -v awk >/dev/null || { echo 'The host has no awk.' >&2; exit 1; }
programs='nginx|haproxy|apache2|httpd|lighttpd|caddy|gunicorn|uvicorn|hypercorn|daphne|waitress-serve|puma|unicorn|next-server|http.server|docker-proxy'

# Arguments: the words of a process. Sets $program if it is one of these, also behind an interpreter.
identify() {
  case ${1##*/} in python* | ruby*) shift; while case $1 in -*) ;; *) false ;; esac; do shift; done ;; esac
  program=${1##*/} program=${program%:}
  case "|$programs|" in *"|$program|"*) ;; *) false ;; esac
}
# Prints each value of an option in $words.
option() {
  last=
  for word in $words; do [ "$last" != "$1" ] || echo "$word"; last=$word; done
}
# Each network namespace has its own such file, which every user can see.
# shellcheck disable=SC3013 # dash and busybox have it
is_contained() { [ ! "/proc/$pid/net/tcp" -ef /proc/self/net/tcp ]; }
# Prints the inodes of the sockets of $pid. Without the right to see them, those of the unit whose main process it is,
# or of the only port of its container.
sockets() {
  # shellcheck disable=SC2012 # only the targets of the links count
  if [ -r "/proc/$pid/fd" ]; then
    ls -l "/proc/$pid/fd" | sed -n 's/.* socket:\[\([0-9]*\)\]$/\1/p'
  elif is_contained; then
    case $program in nginx | haproxy) return ;; esac
    cat "/proc/$pid/status" "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" | awk '
      $1 == "Uid:" { user = $3 }
      $4 == "0A" && $2 !~ /7F:....$/ { count += !seen[substr($2, length($2) - 3)]++; if ($8 == user) inodes = inodes $10 "\n" }
      END { if (count == 1) printf "%s", inodes }'
  elif [ "$parent" = 1 ] && unit=$(grep -m 1 -o '/[^/]*\.service$' "/proc/$pid/cgroup"); then
    ss -ltne | grep -F "$unit " | sed -n 's/.* ino:\([0-9]*\) .*/\1/p'
  fi
}
# Prints "socket PORT ADDRESS" for each TCP port of $pid, and "unix" for each other socket that listens.
listening() {
  { sockets; sed '1d; / 0A /!q' "/proc/$pid/net/tcp"; sed '1d; / 0A /!q' "/proc/$pid/net/tcp6"; cat "/proc/$pid/net/unix"; } | awk '
    function byte(at) { return index("123456789ABCDEF", substr($2, at, 1)) * 16 + index("123456789ABCDEF", substr($2, at + 1, 1)) }
    function address(  all, at) {
      if (length($2) == 13) return $2 ~ /^0+:/ ? "127.0.0.1" : byte(7) "." byte(5) "." byte(3) "." byte(1)
      for (at = 1; at < 32; at += 8) all = all sprintf(":%02x%02x:%02x%02x", byte(at + 6), byte(at + 4), byte(at + 2), byte(at))
      return $2 ~ /^0+:/ ? "::1" : substr(all, 2)
    }
    NF == 1 { own[$1] = 1 }
    $4 == "0A" && ($10 in own) { print "socket", byte(length($2) - 3) * 256 + byte(length($2) - 1), address() }
    $4 == "00010000" && ($7 in own) { print "unix" }'
}
# Sets $program, $words and $parent for $pid. Workers have the sockets of their master, but for those of HAProxy.
examine() {
  read -r status <"/proc/$pid/stat" && read -r title <"/proc/$pid/comm" || return
  parent=${status##*) ? } parent=${parent%% *}
  case $candidates in *"/$parent/"*) read -r above <"/proc/$parent/comm"; [ "$above" != "$title" ] || [ "$title" = haproxy ] || return ;; esac
  words=$(tr '\0' ' ' <"/proc/$pid/cmdline")
  # shellcheck disable=SC2086 # a title has all words in one argument
  identify $words
}
# This runs the program of a process, so that must be one of the same user on the same system.
# shellcheck disable=SC3013,SC1091,SC2046 # dash and busybox have -ef
virtual_hosts() (
  grep -q "^Uid:.$(id -u)[^0-9]" "/proc/$pid/status" && [ "/proc/$pid/root" -ef / ] || exit
  [ ! -r /etc/apache2/envvars ] || . /etc/apache2/envvars
  set -- $(for key in -f -d -D; do option $key | sed "s/^/$key /"; done)
  timeout 10 "/proc/$pid/exe" "$@" -t -D DUMP_VHOSTS | sed 's/^/vhost /'
)
describe() {
  root=/proc/$pid/root sight=seen place=own
  [ -d "$root/" ] || root=- sight=unseen
  # A worker of HAProxy may have changed its root directory.
  [ "$program" != haproxy ] || [ -d "${root#-}/etc" ] || root=/proc/$parent/root
  ! is_contained || place=contained
  echo "server $program $root $sight $place"
  # shellcheck disable=SC2086 # one on each line
  case $program in
    nginx | haproxy) printf 'word %s\n' $words ;;
    apache2 | httpd) [ $place != own ] || virtual_hosts ;;
  esac
  listening
  [ $place = own ] || awk '/host LOCAL/ { print "address", last } { last = $2 }' "/proc/$pid/net/fib_trie"
}
# Without docker-proxy, only dockerd knows the ports. A request to a stopped one would start it.
# shellcheck disable=SC2016 # a template of docker
unproxied_ports() {
  read -r daemon </var/run/docker.pid
  [ "$daemon" ] && [ -d "/proc/$daemon" ] || return
  export DOCKER_HOST=unix:///var/run/docker.sock
  timeout 10 docker ps --quiet --filter publish=1-65535/tcp | xargs -r timeout 10 docker inspect --format '{{range $network := .NetworkSettings.Networks}}
    {{- range $port, $all := $.NetworkSettings.Ports}}{{range $all}}published {{.HostIp}} {{.HostPort}} {{$network.IPAddress}} {{println $port}}{{end}}{{end}}{{end}}'
}
open_ports() {
  while read -r _ at _ state _; do
    case $state in 0A) echo "open $((0x${at#*:}))" ;; st) ;; *) break ;; esac
  done
}
{
  candidates=$(set +f; grep -lE "$programs" /proc/[0-9]*/cmdline) proxied='' workers='' daemon=''
  for pid in $candidates; do
    pid=${pid#/proc/} pid=${pid%/*}
    # A reload replaces the workers.
    ! { read -r title <"/proc/$pid/comm" && [ "$title" = nginx ]; } || workers=$workers.$pid
    examine || continue
    if [ "$program" != docker-proxy ]; then
      describe
    elif ! is_contained; then
      proxied=yes
      echo "published $(option -host-ip) $(option -host-port) $(option -container-ip) $(option -container-port)/$(option -proto)"
    fi
  done
  [ "$proxied" ] || unproxied_ports
  [ -z "$workers" ] || echo "workers $workers"
  open_ports </proc/net/tcp
  open_ports </proc/net/tcp6
} 2>/dev/null
exit 0
