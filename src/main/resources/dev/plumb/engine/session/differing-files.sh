# title: files that a copy changes
# Arguments: the source, its copy, the option of find for links, "yes" if existing files are replaced.
# Prints the relative paths, each with a NUL.

cd -- "$1" || exit 1
# shellcheck disable=SC2016 # for the inner shell
find "$3" . -type f -exec sh -c '
  root=$1 replaces=$2
  shift 2
  for file; do
    if [ -e "$root/$file" ] && { [ -z "$replaces" ] || cmp -s -- "$file" "$root/$file"; }; then continue; fi
    printf "%s\000" "${file#./}"
  done' sh "$2" "$4" {} +
