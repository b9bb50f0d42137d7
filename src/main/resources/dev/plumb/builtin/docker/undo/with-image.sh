# title: with the former image
# Arguments: the ID of an image, the name that it had, "keep" if it is to keep that name, and a command.
id=$1 name=$2 keep=$3
shift 3
current() { docker image inspect --format '{{.Id}}' -- "$1" 2>/dev/null; }
[ "$(current "$id")" ] || docker pull --quiet -- "$name" >/dev/null
[ "$(current "$id")" ] || { echo "The former image of $name is gone." >&2; exit 1; }
newer=$(current "$name")
[ "$newer" != "$id" ] || exec "$@"
docker tag -- "$id" "$name" || exit
"$@"
status=$?
[ -n "$keep" ] || [ -z "$newer" ] || docker tag -- "$newer" "$name"
exit $status
