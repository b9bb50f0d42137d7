# title: ask the web servers
# Prints "PORT NAME PROGRAM ANSWER" for each site. The answer is a status, "timeout", "closed" or "unasked".
# A status can end with its cause: ":loop", ":possible_loop", ":no_page" or ":no_server".
# Arguments: the ports to leave out.
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
set -f
# include web-servers.sh
has() { command -v "$1" >/dev/null; }
request() { printf 'GET / HTTP/1.0\r\nHost: %s\r\nUser-Agent: plumb\r\n\r\n' "$host"; }
# Argument: the scheme. Sets $answer.
ask() {
  host=${name#-} host=${host:-localhost}
  case $address in *:*) peer="[$address]:$port" ;; *) peer=$address:$port ;; esac
  if has curl; then
    answer=$(curl -q -gsk --noproxy '*' -A plumb -m 5 --max-filesize 1000000 -o /dev/null -w 'HTTP/1 %{http_code}' --connect-to "::$peer" "$1://$host:$port/")
  elif [ "$1" = http ] && has bash && has timeout; then
    # shellcheck disable=SC2016 # for the inner shell
    answer=$(request | timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && cat >&3 && head -c 12 <&3' "$address" "$port")
  elif [ "$1" = https ] && has openssl && has timeout; then
    # shellcheck disable=SC2016 # for the inner shell
    answer=$(request | timeout 5 sh -c 'openssl s_client -quiet -connect "$0" -servername "$1" | head -c 12' "$peer" "$host")
  else
    answer=${answer:-unasked}
    return
  fi
  case $?:$answer in *:HTTP/*' '[1-5][0-9][0-9]) answer=${answer##* } ;; 28:* | 124:*) answer=timeout ;; *) answer=closed ;; esac
} 2>/dev/null
# Whether visitors reach the site without a proxy, which could keep them from a redirect. Only the resolver is asked.
is_direct() {
  [ "$name" != - ] || return 0
  for own in $(timeout 5 getent ahostsv4 "$name" | awk '!/^127\./ { print $1 }'); do
    ! grep -B 1 'host LOCAL' /proc/net/fib_trie | grep -qwF -e "$own" || return 0
  done
  return 1
}
# Asks once more for a status that the server itself may have caused.
explain() {
  case $program:$answer in nginx:40[34] | haproxy:503 | *:30[12378]) has curl ;; *) false ;; esac || return
  url=$scheme://$host:$port/
  # Behind a proxy, a server can redirect each request that lacks this header.
  page=$(curl -q -gsik --noproxy '*' -A plumb -m 5 --max-filesize 1000000 -H "X-Forwarded-Proto: $scheme" -w ' %{redirect_url}' --connect-to "::$peer" "$url" | tr -d '\0')
  case $scheme:$port in http:80 | https:443) short=$scheme://$host/ ;; *) short=$url ;; esac
  case $answer:$page in
    30?:*[Ss]et-[Cc]ookie:*) ;;
    30?:*" $url" | 30?:*" $short") if is_direct; then answer=$answer:loop; else answer=$answer:possible_loop; fi ;;
    40?:*'<hr><center>nginx'*) answer=$answer:no_page ;;
    503:*'No server is available'*) answer=$answer:no_server ;;
  esac
} 2>/dev/null
has awk || { echo 'The host has no awk.' >&2; exit 1; }
web_servers | sort -n | awk -v except=" $* " '!index(except, " " $1 " ") && (!$1 || (!seen[$1, $2]++ && ++count[$1] <= 20))' | {
  while read -r port name scheme address program; do
    [ "$port" != 0 ] || { echo "0 - $program $name"; continue; }
    {
      answer=
      ask "$scheme"
      # Only the configurations of nginx and HAProxy have shown where TLS is on.
      case $answer:$scheme:$program in *:nginx | *:haproxy) ;; closed:http:*) scheme=https; ask https ;; esac
      explain
      echo "$port $name $program $answer"
    } &
  done
  wait
}
