# shellcheck disable=SC2170,SC2154 # plumb puts a number in place of MAX_BYTES; save-before.sh sets the variables
# Saves many paths with a few processes. Each function ends with 1, and has noted nothing, if they must be saved one by one.

# include remote/writers.sh

# with_lines FUNCTION LINES: calls it with each line as an argument.
with_lines() {
  set -f
  IFS=$newline
  # shellcheck disable=SC2086 # split on purpose
  set -- "$1" $2
  unset IFS
  set +f
  "$@"
}

# states PATH...: for a change that keeps contents. Another user can lead stat to another file, so a privileged one is opened.
states() (
  case $how in *c*) exit 1 ;; *x*) are_plain "$@" || exit 1 ;; esac
  all=$(stat -c '%f %u %g %n' -- "$@")
  [ "$all" ] || exit 1
  printf '%s\n' "$all" | while IFS= read -r line; do
    path=/${line#*/}
    case $line in
      8[0-3]* | 4*) note "$path"; say "S ${line%% /*}"; case $how in *x*) say "$plain" ;; esac ;;
      *) existing "$path" || unsaved ;;
    esac
  done || exit
  case $how in *x*) flags_of "$@" || give_up ;; esac
)

# are_exclusive PATH...: whether no link is on their ways, and only root and this user can write there.
# The copies of these directories get their modes, and must stay removable.
are_exclusive() {
  [ -z "$(printf '%s\n' "$@" | awk -F/ 'NR == 1 { print "/" } { way = ""; for (i = 2; i < NF; i++) if (!seen[way = way "/" $i]++) print way }' |
    tr '\n' '\0' | writers)" ]
}

# copies PATH...: for regular files, of one directory or of exclusive ones. Only GNU's cp refuses a file that is exchanged while it opens it.
copies() (
  [ $# -gt 2 ] || exit 1
  parent=${1%/*} parents=
  for path; do [ "${path%/*}" = "$parent" ] || parents=--parents; done
  if [ "$parents" ]; then
    parent=
    cd / && are_exclusive "$@" || exit 1
  else
    enter "$1"
    [ "${work_dir%/}" = "$parent" ] || exit 1
    mine || case $(cp --version) in *'(GNU coreutils)'*) ;; *) exit 1 ;; esac
  fi
  case $how in *x*) are_plain "$@" || exit 1 ;; esac
  for path; do shift; set -- "$@" ".${path#"$parent"}"; done
  all=$(stat -c '%s %h %f %u %g %n' -- "$@") || exit 1
  size=0
  while read -r bytes links mode _; do
    case $links:$mode in 1:8*) size=$((size + bytes)) ;; *) exit 1 ;; esac
  done <<END
$all
END
  read_size
  case $how in
    *r*) removed=$((removed + size)); [ "$removed" -le MAX_BYTES ] ;;
    *) [ "$size" -le MAX_BYTES ] && has_room "$size" ;;
  esac || exit 1
  copy_name=$batch+$((copies + 1))
  if ! { mkdir -- "$log_dir/$copy_name" && cp -PR --preserve=all ${parents:+"$parents"} -- "$@" "$log_dir/$copy_name" &&
    cd "$log_dir/$copy_name" && [ "$(stat -c '%s %h %f %u %g %n' -- "$@")" = "$all" ] &&
    echo "$((used + size)) $((copies + 1)) $removed" 1<>"$log_dir/size"; }; then
    rm -rf -- "${log_dir:?}/$copy_name"
    exit 1
  fi
  while IFS= read -r line; do
    name=${line#*/} line=${line#* * }
    note "$parent/$name"
    case $how in *x*) say "$plain" ;; esac
    say "C $copy_name/$name" "S ${line%% ./*}"
  done <<END
$all
END
  cd "$log_dir" || give_up
  for path; do shift; set -- "$@" "$copy_name/${path#./}"; done
  sha256sum -- "$@" || give_up
  case $how in *x*) ;; *) exit 0 ;; esac
  for path; do shift; set -- "$@" "$parent/${path#*/}"; done
  flags_of "$@" || give_up
)

# gather PATH: keeps a regular file whose content is needed for save_gathered. The lists stay short, for the limit on arguments.
gather() {
  case $how:$1 in *[[:cntrl:]\\]* | */../* | */./*) return 1 ;; *c*:/*) [ -f "$1" ] && [ ! -L "$1" ] || return ;; *) return 1 ;; esac
  [ "$how" = "$gathered_how" ] && [ ${#gathered} -lt 20000 ] || save_gathered
  gathered=$gathered$1$newline gathered_how=$how
}
gathered='' gathered_how=''

save_gathered() {
  [ "$gathered" ] || return 0
  later_how=$how how=$gathered_how
  with_lines copies "$gathered" || { [ $? != 3 ] || exit 3; with_lines by_directory "$gathered"; }
  gathered='' how=$later_how
}

# by_directory PATH...: saves what copies has not taken as a whole.
by_directory() {
  count=$# neighbours_in=${1%/*}
  for neighbour in - "$@" ''; do
    if [ "$neighbour" = - ]; then set --; continue; fi
    if [ "${neighbour%/*}" != "$neighbours_in" ] || [ -z "$neighbour" ]; then
      neighbours_in=${neighbour%/*}
      [ $# -gt 2 ] && [ $# -lt "$count" ] && copies "$@" || { [ $? != 3 ] || exit 3; save_each "$@"; }
      set --
    fi
    set -- "$@" "$neighbour"
  done
}
