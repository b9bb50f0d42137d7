#!/bin/sh
# usage: former|obstacle|move CONFIG DIRECTORY [ABSENT_HOSTS]
#
#   former     prints the directory of CONFIG, if that is another one
#   obstacle   prints why the files cannot move
#   move       copies and compares the files, changes CONFIG, and only then deletes the originals. It can be repeated at any point.
set -eu
config=$2 new=${3%/} absent=${4-}
parts='files history incoming gate state'

has_files() {
  for part in $parts; do
    [ ! -d "$1/$part" ] || [ -z "$(find "$1/$part/" ! -type d -print -quit)" ] || return 0
  done
  return 1
}

# A teardown removes the configuration, and leaves the files.
if ! old=$(python3 -IS -c 'import json, sys; print(json.load(open(sys.argv[1]))["directory"].rstrip("/"))' "$config" 2>/dev/null); then
  old=/var/lib/plumb-notebooks config=
  has_files "$old" || exit 0
  ! has_files "$new" || [ -e "$new/.moving" ] || exit 0
fi
[ "$old" != "$new" ] || exit 0

must_copy() {
  [ "$(realpath -m -- "$old")" != "$(realpath -m -- "$new")" ] && has_files "$old"
}

size_of() {
  # shellcheck disable=SC2086 # split on purpose
  (cd -- "$1" && du -cm --apparent-size $parts || echo 0) 2>/dev/null | sort -n | tail -n 1 | cut -f 1
}

obstacle() {
  must_copy || return 0
  [ -z "$absent" ] || { echo "the notebook's files move from $old to $new only in a run with all hosts, and this one lacks $absent." && return; }
  for part in $parts; do
    [ ! -h "$old/$part" ] || { echo "$old/$part is a symbolic link, so plumb does not move it. Put the directory itself in its place." && return; }
  done
  case $(realpath -m -- "$new")/ in "$(realpath -m -- "$old")"/*)
    echo "notebook_dir is $new, which is within $old. Choose a directory outside of it."
    return ;;
  esac
  if has_files "$new" && ! grep -qsxF -- "$old" "$new/.moving"; then
    echo "the notebook's files cannot move from $old to $new, which has other ones. Move those away, or set notebook_dir to an empty directory."
    return
  fi
  disk=$new
  while [ ! -d "$disk" ]; do disk=$(dirname -- "$disk"); done
  needed=$(($(size_of "$old") - $(size_of "$new") + 256)) free=$(df -m --output=avail -- "$disk" | tail -n 1 | tr -d ' ')
  [ "$free" -ge "$needed" ] || echo "the notebook's files need $needed MB in $new, but only $free MB are free. Mount the larger disk there first."
}

copy() {
  for part in $parts; do
    [ ! -d "$old/$part" ] || set -- "$@" "$old/$part"
  done
  rsync --archive --hard-links --numeric-ids --no-specials --info=nonreg0 --delete "$@" "$new/"
}

move() {
  found=$(obstacle)
  [ -z "$found" ] || { echo "$found" >&2 && exit 1; }
  # First, because no notebook starts without it.
  systemctl stop notebook-sync.service || ! systemctl is-active --quiet notebook-sync.service
  if must_copy; then
    if systemctl is-active --quiet docker.service; then
      running=$(docker ps --quiet --filter "volume=$old/files")
      for id in $running; do docker stop "$id" || ! docker inspect "$id" >/dev/null; done
    fi
    [ -d "$new" ] || install -d -m 750 -- "$new"
    printf '%s\n' "$old" >"$new/.moving"
    copy
    differences=$(copy --dry-run --checksum --itemize-changes)
    [ -z "$differences" ] || { printf 'The files changed while they were copied, and stay in %s:\n%s\n' "$old" "$differences" >&2 && exit 1; }
    sync -f -- "$new"
    copied=yes
  fi
  if [ -n "$config" ]; then
    python3 -IS -c 'import json, sys; print(json.dumps(json.load(sys.stdin) | {"directory": sys.argv[1]}))' "$new" <"$config" >"$config.new"
    chmod 644 "$config.new" && sync -- "$config.new" && mv -fT -- "$config.new" "$config"
  fi
  [ -n "${copied-}" ] || return 0
  rm -- "$new/.moving"
  for part in $parts; do rm -rf --one-file-system -- "${old:?}/$part" || :; done
  rmdir -- "$old" 2>/dev/null || :
}

case $1 in
  former) echo "$old" ;;
  obstacle) obstacle ;;
  move) move ;;
esac
