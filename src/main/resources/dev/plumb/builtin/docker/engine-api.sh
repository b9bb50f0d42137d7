# api PATH [OPTION OF CURL...] prints the answer of dockerd.

# shellcheck disable=SC2242 # a placeholder
command -v curl >/dev/null || { echo 'curl is not installed. Install it first.' >&2; exit NO_CURL; }
socket=${DOCKER_HOST:-unix:///var/run/docker.sock}
[ "$socket" != "${socket#unix://}" ] || { echo 'DOCKER_HOST must begin with unix://' >&2; exit 1; }
api() {
  path=$1
  shift
  answer=$(curl -q -sS -g --noproxy '*' --max-time 90 --unix-socket "${socket#unix://}" -H 'Content-Type: application/json' -w '%{http_code}' "$@" "http://localhost$path") || return 1
  [ "$answer" != "${answer%2??}" ] || { printf '%s' "${answer%???}" >&2; return 1; }
  printf '%s' "${answer%???}"
}
