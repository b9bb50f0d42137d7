# title: ask the web servers
# Arguments, for each request: SCHEME NAME PORT ADDRESS PATH TIMES PROGRAM. NAME can be "-".
# Prints "NUMBER ANSWER LOCATION" for each. The answer is the first bad one: a status, "timeout", "closed" or "unasked".
# A status can end with its cause: ":loop", ":possible_loop", ":no_page", ":no_route", ":no_server" or ":source".
export LC_ALL=C
set -f
has() { command -v "$1" >/dev/null; }
request() { printf 'GET %s HTTP/1.0\r\nHost: %s\r\nUser-Agent: plumb\r\n\r\n' "$path" "$host"; }
visit() { curl -q -gsk --noproxy '*' -A plumb -m 5 --max-filesize 1000000 --connect-to "::$peer" "$@" "$scheme://$host:$port$path"; }
# shellcheck disable=SC2016 # for the inner shells
head='{ read -r version status _ && while read -r key value && [ "$value" ]; do case $key in [Ll]ocation:) to=${value%?} ;; esac; done; echo "$version $status $to"; }'
# Sets $answer and $location, and with curl $type.
# shellcheck disable=SC2016 # as above
ask() {
  if has curl; then
    # Another path may be a stream that never ends.
    if [ "$path" = / ]; then set --; else set -- -I -X GET -m 2; fi
    answer=$(visit "$@" -o /dev/null -w 'HTTP/1 %{http_code} %{redirect_url} %{content_type}')
  elif [ "$scheme" = http ] && has bash && has timeout; then
    answer=$(request | timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && cat >&3 && '"$head <&3" "$address" "$port")
  elif [ "$scheme" = https ] && has openssl && has timeout; then
    answer=$(request | timeout 5 sh -c 'openssl s_client -quiet -connect "$0" -servername "$1" | '"$head" "$peer" "$host")
  else
    answer=${answer:-unasked}
    return
  fi
  case $?:$answer in
    *:HTTP/*' '[1-5][0-9][0-9]*) answer=${answer#* } location=${answer#* } type=${location#* } location=${location%% *} answer=${answer%%[!0-9]*} ;;
    28:* | 124:*) answer=timeout ;;
    *) answer=closed ;;
  esac
} 2>/dev/null
# Whether visitors reach the site without a proxy, which could keep them from a redirect. Only the resolver is asked.
is_direct() {
  [ "$name" != - ] || return 0
  for own in $(timeout 5 getent ahostsv4 "$name" | awk '!/^127\./ { print $1 }'); do
    ! grep -B 1 'host LOCAL' /proc/net/fib_trie | grep -qwF -e "$own" || return 0
  done
  return 1
}
# Asks once more for an answer whose page shows its cause.
explain() {
  url=$scheme://$host:$port$path
  case $scheme:$port in http:80 | https:443) short=$scheme://$host$path ;; *) short=$url ;; esac
  case $program:$path:$answer:${location:-$type} in
    *:/:200: | *:/:200:application/octet-stream | *:/:200:*/*php*) has curl ;;
    nginx:/:403:* | *:/:404:* | haproxy:*:503:* | *:30[12378]:"$url" | *:30[12378]:"$short") has curl ;;
    *) false ;;
  esac || return
  # Behind a proxy, a server can redirect each request that lacks this header.
  page=$(visit -i -H "X-Forwarded-Proto: $scheme" -w ' %{redirect_url}' | tr -d '\0')
  case $answer:$page in
    30?:*[Ss]et-[Cc]ookie:*) ;;
    30?:*" $url" | 30?:*" $short") if is_direct; then answer=$answer:loop; else answer=$answer:possible_loop; fi ;;
    40?:*'<hr><center>nginx'* | 404:*'not found on this server'*) answer=$answer:no_page ;;
    404:HTTP/*' 404'*) answer=$answer:no_route ;;
    200:*'<?php'*) answer=$answer:source ;;
    503:*'No server is available'*) answer=$answer:no_server ;;
  esac
} 2>/dev/null
number=0
while [ $# != 0 ]; do
  scheme=$1 name=$2 port=$3 address=$4 path=$5 times=$6 program=$7
  shift 7
  {
    host=${name#-} host=${host:-localhost} answer='' location='' type=''
    case $address in *:*) peer="[$address]:$port" ;; *) peer=$address:$port ;; esac
    ask
    # Only the configurations of nginx and HAProxy have shown where TLS is on.
    case $answer:$scheme:$program in *:nginx | *:haproxy) ;; closed:http:*) scheme=https; ask ;; esac
    while [ "$times" -gt 1 ] && case $answer in [1-4]??) ;; *) false ;; esac; do ask; times=$((times - 1)); done
    explain
    printf '%s %s %.2000s\n' $number "$answer" "$location"
  } &
  number=$((number + 1))
  # A small application has few workers.
  [ $((number % 20)) != 0 ] || wait
done
wait
