# title: docker build
# Arguments: the number of base images, whether to pull newer ones, the base images, and the
# options of docker build. The ids of the base images become a label for later comparison.

bases=$1 newer=$2 ids=
shift 2
while [ "$bases" -gt 0 ]; do
  if [ "$newer" = true ] || ! docker inspect --type image -- "$1" >/dev/null 2>&1; then
    docker pull "$1" >&2 || exit
  fi
  id=$(docker inspect --type image --format '{{.Id}}' -- "$1") || exit
  ids=$ids${ids:+,}$id
  shift
  bases=$((bases - 1))
done
exec docker build --label "$MARK=$ids" "$@" - >&2
