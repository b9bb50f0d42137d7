# Posts the input to $1 with docker's login for the registry $REGISTRY. The swarm stores it, so that every node can pull the image.
server=${REGISTRY-}
config=$(tr -d ' \t\r\n' 2>/dev/null <"${DOCKER_CONFIG:-$HOME/.docker}/config.json")
registry=$(printf %s "$server" | sed 's/[.]/[.]/g')
setting() { printf '%s\n' "$config" | sed -nE "s|.*$1:\"([^\"]*)\".*|\\$2|p"; }
entry="\"(https?://)?$registry(/[^\"]*)?\":[{][^}]*"
helper=$(setting "\"credHelpers\":[{][^}]*\"$registry\"" 1)
[ -n "$helper" ] || helper=$(setting '"credsStore"' 1)
if [ -n "$helper" ]; then
  login=$(printf %s "$server" | "docker-credential-$helper" get 2>/dev/null) || login=
  case $login in *'"<token>"'* | *'"\u003ctoken\u003e"'*) field=identitytoken ;; *) field=password ;; esac
  login=$(printf %s "$login" | sed "s/\"Secret\"/\"$field\"/; s/\"ServerURL\"/\"serveraddress\"/")
else
  pair=$(setting "$entry\"auth\"" 3 | base64 -d | sed 's/["\\]/\\&/g')
  login=
  [ -z "$pair" ] || login=$(printf '{"username":"%s","password":"%s","identitytoken":"%s","serveraddress":"%s"}' \
    "${pair%%:*}" "${pair#*:}" "$(setting "$entry\"identitytoken\"" 3)" "$server")
fi
# curl sends no header with an empty value, and the service then keeps the login that it has.
api "$1" --data-binary @- -H @/dev/fd/3 3<<END
X-Registry-Auth: $(printf %s "$login" | base64 | tr -d '\n' | tr '+/' '-_')
END
