#!/bin/sh
# usage: URL TOKEN_FILE OPENS [SECONDS]    Prints the state of the page. With SECONDS it waits instead, and fails with the text of standard input.
# A user's certificate does not name the loopback address, and a request without the token needs no trust.
# The page of a notebook needs the kernels and nbconvert's formats; asking
# for these works without a file. The first such request imports many packages, and delays those of the other hosts too.
case ${2:+token},$1 in ,* | *,https://127.0.0.1:*) trust=--insecure ;; *) trust= ;; esac
get() { curl -q --silent $trust --noproxy '*' --connect-timeout 10 --max-time 45 --output /dev/null --write-out '%{http_code}' "$@"; }
login() { { [ -z "$2" ] || sed 's/^/Authorization: token /' "$2"; } | get --header @- "$1"; }
page() {
  if [ -z "$2" ]; then status=$(get "$1/api"); else status=$(login "$1/api/contents" "$2"); fi
  case $status in 200) ;; 000 | '') echo 'no answer'; return ;; *) echo "status $status"; return ;; esac
  if [ -n "$2" ] && [ "$(get "$1/api/contents")" = 200 ]; then echo 'served without the token'; return; fi
  [ "$3" = true ] || { echo served; return; }
  for path in tree api/kernelspecs api/nbconvert; do
    status=$(login "$1/$path" "$2")
    case $status in 000 | '') echo "no answer for /$path"; return ;; 5*) echo "status $status for /$path, which notebooks need"; return ;; esac
  done
  echo served
}
[ $# = 4 ] || { page "$@"; exit; }
end=$(($(date +%s) + $4))
until found=$(page "$@") && [ "$found" = served ]; do
  [ "$(date +%s)" -lt "$end" ] || { echo "The notebook at $1: $found. $(cat)" >&2; exit 1; }
  sleep 2
done
