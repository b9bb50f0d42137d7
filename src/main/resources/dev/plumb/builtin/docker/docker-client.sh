# title: with the client's files:
# docker finds its certificates by fixed names in one directory, and plumb's scripts find docker in PATH.

# include remote/cleanup.sh
temporary || exit
link() { [ -z "$1" ] || ln -s -- "$1" "$_tmp/$2" || exit; }
link "$PLUMB_CA" ca.pem
link "$PLUMB_CERT" cert.pem
link "$PLUMB_KEY" key.pem
link "$PLUMB_DOCKER" docker
[ -z "$PLUMB_CA$PLUMB_CERT" ] || export DOCKER_CERT_PATH="$_tmp"
PATH=$_tmp:$PATH "$@"
