# pullable REGISTRY REPOSITORY REFERENCE   prints why dockerd could not pull the image, and fails:
#                                          with status 2 if no server answers
#
# dockerd may not be installed yet, so this tries each mirror and proxy that its files or "$PLUMB_DOCKER"
# name, and the direct way. One that works is enough. Docker Hub does not count a HEAD request as a pull.

docker_settings() {
  pid=$(systemctl show --property=MainPID --value docker.service)
  settings=$(
    cat /etc/default/docker /etc/systemd/system/docker.service /etc/systemd/system/docker.service.d/*.conf
    tr '\0' '\n' <"/proc/$pid/cmdline"
    tr '\0' '\n' <"/proc/$pid/environ"
    systemctl show-environment
  )
  printf '%s\n' "$settings" "$PLUMB_DOCKER" | grep -v '^[[:space:]]*#'
  printf '%s\n' /etc/docker/daemon.json "$(printf '%s\n' "$settings" | tr '\n' ' ' | sed -n 's/.*--config-file[= ]\([^ ]*\).*/\1/p')" \
    "$(printf '%s\n' "$settings" | sed -n 's/^EnvironmentFile=-\{0,1\}//p')" |
    while read -r file; do [ ! -f "$file" ] || grep -v '^[[:space:]]*#' "$file"; done
} 2>/dev/null

has_docker_file() { grep -qsE "$1" "${DOCKER_CONFIG:-$HOME/.docker}/config.json"; }

# Arguments: the URL, and options of curl.
request() {
  url=$1
  shift
  curl -q -sSL ${lenient:+--insecure} --proto =http,https --connect-timeout 10 --max-time 30 "$@" --url "$url" 2>&1
}

# Sets "$reply" and "$status". Fails without an answer.
manifest() {
  types=application/vnd.docker.distribution.manifest
  types="$types.v2+json, $types.list.v2+json, application/vnd.oci.image.manifest.v1+json, application/vnd.oci.image.index.v1+json"
  reply=$(printf '%s\n' "Accept: $types" ${2:+"Authorization: Bearer $2"} | request "$1" --head -H @-) || return
  status=$(printf '%s\n' "$reply" | sed -n 's/^HTTP[^ ]* \([0-9]*\).*/\1/p' | tail -n 1)
}

challenge() { printf '%s\n' "$reply" | sed -n "s/^www-authenticate: *bearer.*$1=\"\([^\"]*\)\".*/\1/Ip" | tail -n 1; }

# Arguments: the server's URL, the repository and the reference.
serves() {
  target=${1%/}/v2/$2/manifests/$3
  manifest "$target" || { printf '%s\n' "$reply" | grep '^curl:'; return 2; }
  realm=$(challenge realm)
  if [ "$status" = 401 ] && [ -n "$realm" ]; then
    grant=$(request "$realm" --get --data-urlencode "service=$(challenge service)" --data-urlencode "scope=repository:$2:pull") ||
      { printf '%s\n' "$grant" | grep '^curl:'; return 2; }
    token=$(printf %s "$grant" | tr -d ' \n' | sed -n 's/.*"\(access_\)\{0,1\}token":"\([^"]*\)".*/\2/p')
    manifest "$target" "$token" || { printf '%s\n' "$reply" | grep '^curl:'; return 2; }
  fi
  case $status in
    # A login may show more.
    401 | 403 | 404) ! has_docker_file '"auth"|"cred' || return 0 ;;
    5??) ;;
    *) return 0 ;;
  esac
  case $status in
    404) echo "$1 does not have it" ;;
    4??) echo "$1 does not have it, or requires a login" ;;
    *) echo "$1 answers with status $status" ;;
  esac
  return 1
}

pullable() (
  command -v curl >/dev/null || exit 0
  set -f
  known=$(set +f; docker_settings | tr -d '\134' | tr '\n' ' ')
  proxies=$(printf '%s\n' "$known" | grep -oiE "https?[-_]proxy[\"' ]*[=: ][\"' ]*[^\"', }]+" |
    sed -E "s/^[^=: ]*[\"' ]*[=: ][\"' ]*//; s/%%/%/g" | sort -u)
  servers=https://$1 lenient='' result=2 why=''
  [ "$1" != registry-1.docker.io ] || servers="$(printf '%s\n' "$known" |
    grep -oE 'registry-mirrors" *: *\[[^]]*|--registry-mirror[= ][^ ]*' | grep -oE "https?://[^\"', ]+") $servers"
  if printf '%s\n' "$1 $known" | grep -qE '^(localhost|127[.])|insecure-registr'; then
    lenient=yes
    [ "$1" = registry-1.docker.io ] || servers="$servers http://$1"
  fi
  unset no_proxy NO_PROXY all_proxy ALL_PROXY HTTPS_PROXY
  for server in $servers; do
    place=${server#*://} place=${place%%/*}
    # dockerd has certificates for it, perhaps one of a client.
    files=/etc/docker/certs.d/$place
    for proxy in $proxies ''; do
      export http_proxy="$proxy" https_proxy="$proxy"
      said=$([ ! -d "$files" ] || lenient=yes; serves "$server" "$2" "$3") && exit 0
      failed=$?
      [ ! -d "$files" ] || ! printf %s "$said" | grep -qE '^curl: [(](35|55|56)[)]' || exit 0
      [ -n "$why" ] && [ "$failed" -ge "$result" ] || why=$said result=$failed
    done
    # dockerd tries plain HTTP only if HTTPS fails.
    [ "$server $failed" != "https://$1 1" ] || break
  done
  echo "$why"
  exit "$result"
)
