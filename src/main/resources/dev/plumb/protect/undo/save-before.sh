# title: save the former state
# shellcheck disable=SC2170 # plumb puts a number in place of MAX_BYTES
# usage: RUN.PROJECT.HOST RUNS_TO_KEEP BATCH state|empty [FLAGS/PATH...] <HEADER, OWNER AND LINES
# Without input, it saves further paths of the batch.
# Flags: s secret, c content, f also the target of a link, x extended attributes, r the change only removes,
#   l the change renames another file into place, v the directory is vacant, t everything below; and those of needed.sh.
# UndoLog describes the output. The file "pending" passes the paths, without links, to save-after.sh.
# include needed.sh
# include undo-directory.sh
# include restore/describe.sh
# include restore/copy-access-list.sh
# include room.sh
# include many-states.sh
# include save-many.sh

# These statuses pass through the subshells.
give_up() { chmod +t "$log_dir"; exit 3; }
unsaved() { status=$?; [ $status != 3 ] && [ $status != 4 ] || exit $status; say '! access'; }

# note PATH
note() {
  say "P $1"
  case $how in s*) say H ;; esac
  printf '%s\n' "$how$1" >>"$log_dir/pending" || give_up
}

read_size() {
  used=0 copies=0 removed=0
  [ ! -s "$log_dir/size" ] || read -r used copies removed <"$log_dir/size"
  removed=${removed:-0}
}

# copy SIZE PATH: keeps the open file, with its owner and extended attributes.
copy() {
  read_size
  case $how in
    # A removal is often meant to free the disk.
    *r*) removed=$((removed + $1)); [ $removed -le MAX_BYTES ] || { say '! size'; return; } ;;
    *) has_room "$1" || { lacks_space "$2"; return; } ;;
  esac
  used=$((used + $1)) copies=$((copies + 1))
  target=$log_dir/$batch.$copies
  # The file is not truncated: if it lost its numbers, the next copy would replace an earlier one.
  echo "$used $copies $removed" 1<>"$log_dir/size" && { linked "$1" || copied; } && say "C ${target##*/}" && return
  rm -f -- "$target"
  lacks_space "$2"
}
copied() {
  set -- /proc/self/fd/3 "$target"
  cp -L --preserve=all -- "$@" 3<&3 || { cp -Lp -- "$@" && copy_access_list "$@"; } 3<&3
}
# linked SIZE: a program that has the file open can still write to a link, so small files are copied.
linked() {
  case $how in *l*) [ "$1" -gt MAX_BYTES ] && [ -O "$entry" ] && mine ;; *) false ;; esac &&
    [ "$(stat -c %h -- "$entry")" = 1 ] && ln -- "$entry" "$target"
}
# A service can name the file through a link, as the task does.
lacks_space() {
  if is_needed "$how" "$1" || is_needed "$how" "$each_path"; then exit 4; fi
  say '! space'
}

# existing PATH
existing() (
  note "$1"
  enter "$1"
  entry=./$entry_name capabilities=
  state=$(stat -c '%s %f %u %g' -- "$entry") || exit
  if [ -L "$entry" ]; then say "S ${state#* }"; target "$entry"; exit; fi
  case $how in *x*) extended "$entry" ;; esac
  # Privileges must only return together with the content that had them.
  if [ -f "$entry" ] && { [ -z "${how##*c*}" ] || [ -u "$entry" ] || [ -g "$entry" ] || [ "$capabilities" ]; }; then
    opened
    state=$(stat -L -c '%s %f %u %g' /proc/self/fd/3 3<&3) || exit
    copy "${state%% *}" "$1"
  fi
  say "S ${state#* }"
)

# below DIRECTORY
below() {
  case $how in *v*) say T; return ;; esac
  entries=$(find "$1" -mindepth 1 '(' -name '*[[:cntrl:]]*' -prune -exec echo '?' ';' -o -print ')' | sed -n 'p; MAX_ENTRIES{s/.*/?/p;q;}')
  case $newline$entries in *"$newline?"*) say '! entries'; return ;; esac
  say T
  [ "$entries" ] || return 0
  (
    how=${how%t}
    with_lines states "$entries"
    status=$?
    [ $status = 1 ] || exit $status
    with_lines save_below "$entries"
  ) || exit
}
save_below() {
  for each; do gather "$each" || { save_gathered; existing "$each" || unsaved; }; done
  save_gathered
}

# save PATH: resolves the existing part of the path as a change does, and notes the missing directories.
save() {
  case $1 in *[[:cntrl:]]*) return 1 ;; esac
  parent=${1%/*}
  until [ -d "$parent/" ]; do parent=${parent%/*}; done
  rest=${1#"$parent"/}
  cd -P -- "$parent/" || return
  [ "${PWD%/}" = "$parent" ] || parent=$(visit "$parent/" && here && printf %s "${work_dir%/}") || return
  case $parent/$rest/ in *[[:cntrl:]]* | */../* | */./*) return 1 ;; esac
  # Below a file there is nothing to save.
  [ "$rest" = "${rest#*/}" ] || { [ ! -e "./${rest%%/*}" ] && [ ! -L "./${rest%%/*}" ]; } || return 0
  while [ "$rest" != "${rest#*/}" ]; do
    parent=$parent/${rest%%/*} rest=${rest#*/}
    note "$parent"
    say M
  done
  set -- "$parent/$rest"
  if [ ! -e "$1" ] && [ ! -L "$1" ]; then note "$1"; say M T; return; fi
  existing "$1" || unsaved
  if [ -L "$1" ]; then
    # A link that cannot be followed here is not followed by the change either.
    case $how in *f*) followed=$(enter "$1" yes && printf %s "${work_dir%/}/$entry_name") || return 0; save "${followed%/}" ;; esac
  elif [ -d "$1" ]; then
    case $how in *t) below "$1" ;; esac
  fi
}

save_each() {
  for each_path; do
    save "$each_path" || say "P $(printf %s "$each_path" | tr '[:cntrl:]' '?')" '! access'
  done
}

# trim COUNT KIND DIRECTORY...: removes all but the last ones of a kind, so that no empty log evicts a state,
# and no inventory that of another. The next run may still need the log of an interrupted one.
trim() {
  count=$1 wanted=$2
  shift 2
  for each; do
    shift
    kind=state
    [ ! -s "$each/empty" ] && { [ -s "$each/run" ] || [ "$each" = "$log_dir" ]; } || kind=empty
    group=-
    [ ! -f "$each/owner" ] || read -r group _ <"$each/owner"
    case $group in - | "${owner%% *}") [ $kind != "$wanted" ] || set -- "$@" "$each" ;; esac
  done
  while [ "$count" -gt 0 ] && [ $# -gt "$count" ]; do
    [ "$1" = "$log_dir" ] || [ -e "$1/due" ] || rm -rf -- "$1"
    shift
  done
}

batch=$3 keep=$2 runs=${1#*.}
if IFS= read -r header && IFS= read -r owner; then
  if [ ! -s "$log_dir/run" ] || { [ "$4" = state ] && [ -s "$log_dir/empty" ]; }; then
    printf %s "${4#state}" >"$log_dir/empty"
    trim "$keep" "$4" "$d"/undo/*."$runs"
    # A log without its header is not listed. One with a header has its owner too.
    [ -s "$log_dir/run" ] || { printf '%s\n' "$owner" >"$log_dir/owner" && printf '%s\n' "$header" >"$log_dir/run"; } || { rm -f "$log_dir/run"; give_up; }
  fi
  cat && true >"$log_dir/pending" || give_up
else
  [ -s "$log_dir/run" ] || give_up
  batch=$batch-$$
fi
shift 4
for argument; do
  how=${argument%%/*}
  gather "/${argument#*/}" || { save_gathered; save_each "/${argument#*/}"; }
done
save_gathered
cd "$log_dir" && set -- "$batch".* && [ -e "$1" ] && { sha256sum -- "$@" || give_up; }
say E
arguments=
exit 0
