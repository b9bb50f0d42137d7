# title: note the new state
# shellcheck disable=SC2170,SC2086,SC2059 # plumb puts a number in place of MAX_ENTRIES; counters need no quotes; $plain has no %
# usage: RUN.PROJECT.HOST
# Describes the paths that save-before.sh has noted, and what is below its trees now.
# include undo-directory.sh
# include restore/describe.sh
# include many-states.sh
newline='
'
present='' files='' marked='' count=0

# A pipe that another user has put in a file's place would block the reading. Then each file is opened with care.
digests() {
  timeout 20 sha256sum -- "$@"
  [ $? -ge 124 ] || return 0
  for digested; do
    digest=$(unset IFS; enter "$digested"; opened; sha256sum <&3) && say "${digest%% *}  $digested"
  done
}

# Describes the gathered paths. The lists stay short, for the limit on arguments.
flush() {
  IFS=$newline
  [ -z "$present" ] || stat -c "P %n${newline}S %f %u %g" -- $present
  [ -z "$files" ] || digests $files
  set -- $marked
  unset IFS
  if [ $# -gt 1 ] && are_plain "$@"; then printf "P %s\n$plain\n" "$@"; flags_of "$@"
  else for marked_path; do say "P $marked_path"; extended "$marked_path"; done; fi
  present='' files='' marked='' count=0
} 2>/dev/null

add() {
  if [ -L "$1" ]; then say "P $1"; target "$1"
  elif [ ! -e "$1" ]; then say "P $1" M; return
  elif [ -f "$1" ]; then case $how in *c*) files=$files$1$newline ;; esac; fi
  present=$present$1$newline count=$((count + 1))
  [ $count -lt 500 ] || flush
}

set -f
say A
while IFS= read -r line; do
  how=${line%%/*} path=/${line#*/}
  case $how in *x*) [ ! -e "$path" ] || [ -L "$path" ] || marked=$marked$path$newline ;; esac
  add "$path"
  [ -e "$path" ] && [ ! -L "$path" ] || continue
  case $how in *c*t) [ -d "$path" ] || continue ;; *) continue ;; esac
  IFS=$newline
  # shellcheck disable=SC2046 # split on purpose
  set -- $(find "$path" -mindepth 1 -name '*[[:cntrl:]]*' -prune -o -print | head -n MAX_ENTRIES)
  unset IFS
  if [ $# -ge MAX_ENTRIES ]; then say "P $path" '! entries'; else for each; do add "$each"; done; fi
done <"$log_dir/pending" 2>/dev/null
flush
say E
true >"$log_dir/pending"
exit 0
