# title: with the client's files:
# docker finds its certificates by fixed names in one directory, and plumb's scripts find docker in PATH.

# include remote/cleanup.sh
temporary || exit
link() { [ -z "$1" ] || ln -s -- "$1" "$_tmp/$2" || exit; }
existing() { for file in "$@"; do [ ! -e "$file" ] || { printf '%s' "$file"; return; }; done; }
link "$PLUMB_DOCKER" docker
if [ "$PLUMB_CA$PLUMB_CERT$PLUMB_TLS" ]; then
  usual=${DOCKER_CERT_PATH:-${DOCKER_CONFIG:-$HOME/.docker}}
  # docker reads ca.pem even if it verifies nothing.
  link "${PLUMB_CA:-$(existing "$usual/ca.pem" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt)}" ca.pem
  link "${PLUMB_CERT:-$(existing "$usual/cert.pem")}" cert.pem
  link "${PLUMB_KEY:-$(existing "$usual/key.pem")}" key.pem
  export DOCKER_CERT_PATH="$_tmp"
fi
PATH=$_tmp:$PATH "$@"
