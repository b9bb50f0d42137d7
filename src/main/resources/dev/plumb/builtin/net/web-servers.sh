# Defines "web_servers", which sends nothing. It prints "PORT NAME SCHEME ADDRESS PROGRAM" for each site; NAME can be "-".
# Port 0 stands for a process, and has "listens" or "deaf" as its name. With these words as its program, the name is something else:
# "open" and "published" have a port, and "setup" has "PROGRAM=TEXT", which stays the same while that server has the same routes.
# It can also be "root=DIRECTORY", from which nginx serves files.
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
# Arguments: a pattern of files, and the depth. "nginx -T" would need root, and creates files.
nginx_directives() (
  depth=$2
  [ "$depth" -lt 6 ] || exit
  case $1 in /*) pattern=$root$1 ;; *) pattern=$root${main%/*}/$1 ;; esac
  set -- /dev/null
  set +f
  for file in $pattern; do [ ! -f "$file" ] || set -- "$@" "$file"; done
  grep -ohE '#.*|\b(http|stream|mail|server)\s*(\{|#|$)|\b(include|listen|server_name|root|alias)\s[^;]*' "$@" | while read -r directive rest; do
    rest=${rest#[\"\']} rest=${rest%[\"\']}
    if [ "$directive" = include ]; then nginx_directives "$rest" $((depth + 1)); else printf '%s\n' "${directive%[\{#]} $rest"; fi
  done
)
# These two also relay other protocols. They print "site PORT NAME", and "tls PORT" or "other PORT".
nginx_sites() {
  main=$(option -c) main=${main:-/etc/nginx/nginx.conf}
  nginx_directives "$main" 0 | awk '
    function flush(  port) { for (port in ports) print "site", port, name; split("", ports); name = "-" }
    $1 ~ /^(http|stream|mail)$/ { part = $1 }
    $1 == "server" { flush() }
    $1 == "root" || $1 == "alias" { print "root", $2 }
    $1 == "server_name" && name == "-" && $2 ~ /^[A-Za-z0-9][-A-Za-z0-9.]*$/ { name = $2 }
    $1 == "listen" && !/[ \t](quic|udp)/ {
      sub(/.*:/, "", $2)
      if (part != "http" || / proxy_protocol/) print "other", $2; else ports[$2] = 1
      if (/[ \t]ssl/) print "tls", $2
    }
    END { flush() }'
}
haproxy_sites() {
  # A worker may have changed its root directory.
  [ -d "$root/etc" ] || root=/proc/$parent/root
  for path in $(option -f); do
    (set +f; for file in "$root$path" "$root$path"/*.cfg; do [ ! -f "$file" ] || cat "$file"; done)
  done | awk '
    function flush(  port) { for (port in ports) print (mode == "http" ? "site" : "other"), port, "-"; split("", ports) }
    function add(text,  at) { for (at = 1; at <= length(text); at++) sum = (sum * 31 + index("abcdefghijklmnopqrstuvwxyz0123456789", substr(text, at, 1))) % 1000003 }
    { sub(/#.*/, "") }
    $1 ~ /^(acl|use_backend|default_backend|http-request|disabled)$/ { add($0) }
    $1 ~ /^(default-)?server/ { add(/[ \t](disabled|backup|weight 0)/ ? "off" : "on") }
    $1 ~ /^(global|defaults|frontend|listen|backend|peers|log-forward)$/ {
      flush()
      if (part == "defaults") usual = modes[name] = mode
      part = $1; name = $2
      mode = $3 == "from" ? modes[$4] : part ~ /frontend|listen/ ? usual : ""
    }
    $1 == "mode" { mode = $2 }
    $1 == "bind" {
      for (n = split($2, bound, ","); n > 0; n--) {
        sub(/.*:/, "", bound[n]); ports[bound[n]] = 1
        if (/[ \t]accept-proxy/) print "other", bound[n]
        if (/[ \t]ssl/) print "tls", bound[n]
      }
    }
    END { flush(); print "routes", sum + 0 }'
}
sites() {
  root=/proc/$pid/root sees=yes
  [ -d "$root/" ] || root='' sees=''
  { case $program in nginx) nginx_sites ;; haproxy) haproxy_sites ;; esac; listening; } | awk -v program="$program" -v sees="$sees" '
    BEGIN { relays = program ~ /nginx|haproxy/; if (!relays) tls[443] = tls[8443] = 1 }
    $1 == "site" { names[$2] = names[$2] " " $3 }
    $1 == "routes" { print 0, program "=" $2, "-", "-", "setup" }
    $1 == "root" { print 0, "root=" $2, "-", "-", "setup" }
    $1 == "tls" { tls[$2] = 1 }
    $1 == "other" { other[$2] = 1 }
    $1 == "socket" || $1 == "unix" { listens = 1 }
    $1 == "socket" && !other[$2] { for (n = split(relays ? names[$2] : "-", all); n > 0; n--) print $2, all[n], (tls[$2] ? "https" : "http"), $3, program }
    END { print 0, (listens || !sees ? "listens" : "deaf"), "-", "-", program }'
}
# Argument: the address of a container.
sites_at() {
  for pid in $contained; do
    if grep -B 1 'host LOCAL' "/proc/$pid/net/fib_trie" | grep -qwF -e "$1" && examine; then sites; fi
  done
}
# For a process of docker-proxy: prints the sites of the container behind it, with the port of the host.
published() {
  [ "$(option -proto)" = tcp ] || return 0
  inner=$(option -container-port) outer=$(option -host-port) target=$(option -container-ip) address=$(option -host-ip)
  case $address in 0.0.0.0) address=127.0.0.1 ;; ::) return 0 ;; esac
  echo "0 $outer - - published"
  sites_at "$target" | awk -v inner="$inner" -v outer="$outer" -v address="$address" '$1 == inner { print outer, $2, $3, address, $5 }
    $1 == 0
    END { if (!NR && inner == 80) print outer, "-", "http", address, "container" }'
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
open_ports() {
  while read -r _ at _ state _; do
    case $state in 0A) echo "0 $((0x${at#*:})) - - open" ;; st) ;; *) break ;; esac
  done
}
web_servers() {
  candidates=$(set +f; grep -lE "$programs" /proc/[0-9]*/cmdline) contained='' proxies='' workers=''
  for pid in $candidates; do
    pid=${pid#/proc/} pid=${pid%/*}
    # A reload replaces the workers.
    ! { read -r title <"/proc/$pid/comm" && [ "$title" = nginx ]; } || workers=$workers.$pid
    examine || continue
    if is_contained; then
      contained="$contained $pid"
    elif [ "$program" = docker-proxy ]; then
      proxies="$proxies $pid"
    else
      sites
    fi
  done
  for pid in $proxies; do ! examine || published; done
  [ -z "$workers" ] || echo "0 nginx=$workers - - setup"
  open_ports </proc/net/tcp
  open_ports </proc/net/tcp6
} 2>/dev/null
