# title: docker save
# Arguments: the image, and images that the other host also has. docker load uses their layers, so
# they are left out of archives that have one directory per layer. The manifest comes last.
#
# Compression saves more time in transfer and encryption than it costs. Its status would hide docker's.

# include remote/cleanup.sh
image=$1 common=0 folder=
shift
layers() {
  docker inspect --type image --format '{{range .RootFS.Layers}}{{println .}}{{end}}' -- "$1"
}
all=$(layers "$image") || exit
for held; do
  of=$(layers "$held") || continue
  case $all in "$of"*) count=$(echo "$of" | wc -l); [ "$count" -le "$common" ] || common=$count ;; esac
done
save() {
  if [ "$common" = 0 ]; then
    docker save -- "$image"
    return
  fi
  cd "$folder" && docker save -- "$image" | tar -xf - || return
  # A symbolic link represents a layer that occurs twice.
  if [ -z "$(find . -type l)" ]; then
    tr , '\n' <manifest.json |
      sed -n 's/^\("Layers":\[\)\{0,1\}"\([0-9a-f]*\/layer\.tar\)".*/\2/p' |
      head -n "$common" | xargs rm -f || return
  fi
  # shellcheck disable=SC2035
  mv manifest.json .. && tar -cf - * -C .. manifest.json
}
if [ "$common" != 0 ]; then
  temporary "${TMPDIR:-/var/tmp}" || exit
  folder=$_tmp/image
  mkdir "$folder" || exit
fi
exec 4>&1
status=$({ { save; echo $? >&3; } | COMPRESS -1 >&4; } 3>&1)
exit "$status"
