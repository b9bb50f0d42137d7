# title: docker import
# Arguments: the tar file or directory, the name, exclude patterns, and the options of docker
# import. The image of a directory gets its name only if tar could read all files: status 1 means
# that files changed, a higher one that some could not be read.

path=$1 name=$2 out=$3
shift 3
[ -d "$path" ] || exec docker import "$@" "$path" "$name"
output=$(
  {
    {
      printf '%s' "$out" |
        tar -C "$path" --one-file-system --anchored --wildcards -X - -cf - .
      echo $? >&3
    } | docker import "$@" -
  } 3>&1
) || exit
status=$(echo "$output" | head -n 1)
id=$(echo "$output" | tail -n 1)
if [ "$status" -gt 1 ]; then
  docker rmi "$id" >&2
  echo "tar ended with status $status; the incomplete image was removed" >&2
  exit 1
fi
docker tag "$id" "$name"
