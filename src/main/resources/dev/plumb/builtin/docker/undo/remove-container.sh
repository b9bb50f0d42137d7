# title: docker stop and rm
# Its volumes stay. docker itself removes a container with auto_remove, a moment after its end.
exists() { docker container inspect -- "$1" >/dev/null 2>&1; }
exists "$1" || exit 0
docker stop -- "$1" >/dev/null
for _ in 1 2 3 4 5 6 7 8 9 10; do
  error=$(docker rm --force -- "$1" 2>&1)
  exists "$1" || exit 0
  sleep 1
done
printf '%s\n' "$error" >&2
exit 1
