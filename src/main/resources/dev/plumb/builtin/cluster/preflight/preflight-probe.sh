# title: check whether the host can be part of the cluster
# Each line of output begins with a keyword.

fail() { echo "$1" >&2; exit 3; }
echo "hostname $(uname -n)"
echo "clock $(date +%s)"
echo "architecture $(uname -m)"
for file in /etc/os-release /usr/lib/os-release; do
  [ -r "$file" ] || continue
  tr -d '"\047' <"$file" | sed -n 's/^ID=/distribution /p; s/^VERSION_ID=/release /p'
  break
done
PATH=$PATH:/usr/sbin:/sbin
addresses=$(ip -o addr show) || fail 'ip printed no addresses'
echo "$addresses" | while read -r _ _ _ address _; do echo "address ${address%%/*}"; done
sockets=$(ss -Hltnp) || fail 'ss printed no sockets'
modules=/lib/modules/$(uname -r)

port() {
  echo "$sockets" | while read -r _ _ _ at _ who; do
    [ "${at##*:}" = "$1" ] || continue
    pid='' program='' groups=''
    case $who in *pid=*) pid=${who#*pid=}; pid=${pid%%[!0-9]*} ;; esac
    case $who in 'users:(("'*) program=${who#*\"}; program=${program%%\"*} ;; esac
    case $program in *' '*) program=$(echo "$program" | tr ' ' _) ;; esac
    while IFS=: read -r _ kind path; do
      case $kind in '' | name=systemd) groups="$groups$path " ;; esac
    done 2>/dev/null <"/proc/$pid/cgroup"
    echo "port $1 ${pid:--} ${program:--} $groups"
  done
}
package() {
  version=$(dpkg-query -W -f '${db:Status-Status} ${Version}\n' "$1" 2>/dev/null | sed -n 's/^installed //p')
  [ -n "$version" ] || version=$(LC_ALL=C LANGUAGE='' apt-cache policy "$1" 2>/dev/null | sed -n 's/^ *Candidate: //p')
  echo "package $1 $version"
}
conflict() {
  case $1 in
    /*) [ -e "$1" ] ;;
    *) dpkg-query -W -f '${db:Status-Status}\n' "$1" 2>/dev/null | grep -qvx -e not-installed -e config-files ;;
  esac && echo "conflict $1"
}
setting() {
  file=/proc/sys/$(echo "$1" | tr ./ /.)
  ! [ -e "$file" ] || echo "sysctl $1 $(cat "$file")"
}
# The policy of iptables' chain FORWARD is docker's.
filters() {
  ! systemctl is-active --quiet firewalld 2>/dev/null || echo 'filter - firewalld is active'
  if grep -qsx ENABLED=yes /etc/ufw/ufw.conf; then
    echo 'filter - ufw is enabled'
  elif command -v iptables-save >/dev/null; then
    rules=$(iptables-save) || fail 'iptables-save printed no rules'
    # The role firewall admits each host of the cluster, this one too.
    admitted=$(echo "$rules" | sed -n 's|^-A plumb-[^ ]* -s \([0-9.]*\)/32 -j ACCEPT$| \1/|p')
    ! echo "$rules" | grep -q '^:INPUT DROP' || { [ -n "$admitted" ] && echo "$addresses" | grep -qF "$admitted"; } ||
      echo 'filter - the policy of the chain INPUT is DROP'
  fi
  command -v nft >/dev/null || return 0
  chains=$(nft list chains) || fail 'nft printed no chains'
  echo "$chains" | while read -r first second third rest; do
    case $first in
      table) table="$second $third" ;;
      chain) chain=$second ;;
    esac
    case $rest in *'policy drop'*) ;; *) continue ;; esac
    echo "$table" | grep -qEx 'ip6? (filter|mangle)' && echo "$chain" | grep -qEx 'INPUT|FORWARD' && continue
    echo "$third $rest" | grep -qE '^hook (input|forward) .*policy drop' &&
      echo "filter - the policy of the chain $chain in the nftables table $table is drop"
  done
  return 0
}
kernel() {
  case $1 in
    cgroup/*)
      grep -Eqs "^[^ ]+ [^ ]+ cgroup .*[ ,]${1#*/}[, ]" /proc/self/mounts || echo "lacks $1"
      return ;;
  esac
  grep -qw -- "$1" /proc/filesystems || [ -e "/sys/module/$1" ] || ! [ -e "$modules/modules.dep" ] ||
    grep -qsE "/$1[.]ko" "$modules/modules.dep" "$modules/modules.builtin" || echo "lacks $1"
}
space() {
  at=$1
  while ! [ -e "$at/" ]; do at=${at%/*}; done
  echo "space $1 $(df -Pk -- "$at/" | tail -n 1 | tr -s ' ' | cut -d ' ' -f 4)"
}
digest() {
  case $1 in
    md5) md5sum ;;
    sha1) sha1sum ;;
    sha256) sha256sum ;;
    sha512) sha512sum ;;
  esac <"$2" | cut -d ' ' -f 1
}
have() {
  if [ -n "$2" ]; then
    [ -f "$1" ] && [ "$(digest "${2%%:*}" "$1")" = "${2#*:}" ]
  elif [ -n "$3" ]; then
    grep -qF -- "$3" "$1" 2>/dev/null
  else
    [ -e "$1" ]
  fi
}
# include preflight-answers.sh
network() {
  echo "$addresses" | while read -r _ link _ address _; do echo "link $link $address"; done
  ss -Hltun | while read -r protocol _ _ _ at _; do echo "listens $protocol/${at##*:}"; done
  # The chain of the role cluster_ports.
  for program in iptables-nft ip6tables-nft; do
    "$program" -w -t mangle -S plumb-cluster 2>/dev/null | sed -n 's/^-A [^ ]* -s \([^ ]*\) .*-j RETURN$/admits \1/p'
  done
}
# A request would start a dockerd that is stopped, so its images are unknown.
lacks_image() {
  if command -v dockerd >/dev/null || [ -e /var/lib/docker/image ]; then
    [ "${dockerd:=$(systemctl is-active docker.service)}" = active ] || return
    answer=$(curl -q -s --noproxy '*' --max-time 3 --unix-socket /run/docker.sock -w '\n%{http_code}' "http://localhost/images/$1/json" | tail -n 1)
    [ "$answer" != 000 ] || dockerd=silent
    [ "$answer" = 404 ]
  fi
}
dockerd=
while [ $# -gt 0 ]; do
  case $1 in
    download)
      have "$3" "$4" "$5" || { said=$(answers "$2" 2>&1) && echo "missing download $2"; } ||
        echo "unreachable $2 $(echo "$said" | sed '/^More details/,$d' | tr '\n' ' ')"
      shift 5 ;;
    fetch) have "$3" "$4" "$5" || echo "missing file $2"; shift 5 ;;
    program) command -v "$2" >/dev/null || echo "missing program $2"; shift 2 ;;
    image) ! lacks_image "$2" || echo "missing image $2"; shift 2 ;;
    mark) [ ! -e "$2" ] || echo 'marked yes'; shift 2 ;;
    network) network; shift ;;
    port) port "$2"; shift 2 ;;
    package) package "$2"; shift 2 ;;
    conflict) conflict "$2"; shift 2 ;;
    sysctl) setting "$2"; shift 2 ;;
    filters) filters; shift ;;
    kernel) kernel "$2"; shift 2 ;;
    space) space "$2"; shift 2 ;;
  esac
done
exit 0
