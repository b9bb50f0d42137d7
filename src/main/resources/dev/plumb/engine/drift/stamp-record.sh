# title: read the last-applied state
# usage: LIMIT
# If the files have more than LIMIT bytes, it prints only a stamp that identifies them.
# include record-files.sh
# Each write begins with a random batch, and also is the only one to change applied.1.
stamp() {
  limit=$1 size=0 batch=- older=-
  shift
  for name in managed applied.1 applied; do ! has $name || set -- "$@" "$d/$name"; done
  [ $# != 0 ] || return
  for bytes in $(stat -c %s -- "$@"); do size=$((size + bytes)); done
  [ "$size" -gt "$limit" ] || return
  if has managed; then
    batch=$(tac "$d/managed" | grep -a -m 1 '^[0-9a-f]* run [0-9a-f]\{16\} ') || return
    batch=${batch#* run }
  fi
  if has_older_notes; then older=$(sha256sum <"$d/applied") || return; fi
  printf 'stamp %s %s %s %s' "${batch%% *}" "$size" "${older%% *}" "$d"
}
stamp "$1" || print_files
