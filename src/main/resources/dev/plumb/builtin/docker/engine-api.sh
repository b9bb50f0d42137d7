# api PATH [OPTION OF CURL...] prints the answer of the dockerd that docker's variables select.

# shellcheck disable=SC2242 # a placeholder
command -v curl >/dev/null || { echo 'curl is not installed. Install it first.' >&2; exit NO_CURL; }
daemon=${DOCKER_HOST:-unix:///var/run/docker.sock}
[ -z "$DOCKER_CONTEXT" ] || daemon=$(docker context inspect --format '{{.Endpoints.docker.Host}}' "$DOCKER_CONTEXT") || exit 1
case $daemon in
  unix://*) url=http://localhost ;;
  tcp://*)
    [ -z "$DOCKER_CONTEXT" ] || { echo 'The context must name a unix:// socket. For tcp://, set docker_host.' >&2; exit 1; }
    if [ -n "$DOCKER_TLS$DOCKER_TLS_VERIFY" ]; then url=https; else url=http; fi
    url=$url${daemon#tcp}
    case $url in *:[0-9]*) ;; *) url=$url:2375 ;; esac
    ;;
  *) echo 'docker_host must begin with unix:// or tcp:// for this module.' >&2; exit 1 ;;
esac
certificates=${DOCKER_CERT_PATH:-${DOCKER_CONFIG:-$HOME/.docker}}
api() {
  path=${DOCKER_API_VERSION:+/v$DOCKER_API_VERSION}$1
  shift
  case $daemon,$url in
    unix:*) set -- --unix-socket "${daemon#unix://}" "$@" ;;
    *,https:*)
      if [ -n "$DOCKER_TLS_VERIFY" ]; then set -- --cacert "$certificates/ca.pem" "$@"; else set -- --insecure "$@"; fi
      [ ! -e "$certificates/cert.pem" ] || set -- --cert "$certificates/cert.pem" --key "$certificates/key.pem" "$@"
      ;;
  esac
  answer=$(curl -q -sS -g --noproxy '*' --max-time "${PLUMB_API_TIMEOUT:-90}" -H 'Content-Type: application/json' -w '%{http_code}' "$@" "$url$path") || return 1
  [ "$answer" != "${answer%2??}" ] || { printf '%s' "${answer%???}" >&2; return 1; }
  printf '%s' "${answer%???}"
}
