# usage: chown|chmod VALUE DIRECTORY OWNER ./PATH... <PARENTS
# Each path precedes its own directory, so that none is reached through one that was just given away. PARENTS are the
# directories on their ways, outermost first, each with a zero byte. For chmod, OWNER owns the paths, or is empty.
# An entry that has gone is skipped.
# include remote/enter.sh
# include remote/writers.sh
program=$1 value=$2 top=${3%/} owner=$4
shift 4
alter() { case $program in chmod) chmod -- "$value" "$@" ;; *) chown -h -- "$value" "$@" ;; esac; }
exists() { [ -e "$1" ] || [ -L "$1" ]; }

# A link that the owner puts in the way leads only to what that user could change anyway. Outside a file's group, chmod drops g+s.
as_owner() {
  case $program:$value in chmod:0??? | chmod:00???) ;; *) return 1 ;; esac
  [ "$owner" ] && [ "$1" = "$(id -u -- "$owner")" ] || return 1
  user=$1
  shift
  setpriv --reuid "$user" --clear-groups chmod -- "$value" "$@" </dev/null >/dev/null
}

# The kernel lets a user make a further name only for a file that the user can write to.
has_no_foreign_file() { # START... [-prune]
  # dash reads one byte, and then finds the end of this file.
  is_protected=
  read -r is_protected </proc/sys/fs/protected_hardlinks
  [ "$is_protected" = 1 ] && linked=$(find "$@" ! -type d -links +1) && [ -z "$linked" ]
}

# Gives away all entries that have the owner of some path. GNU's chown walks by descriptors, so no link can lead it away.
whole_tree() {
  [ "$program" = chown ] && has_no_foreign_file . && case $(chown --version) in *'(GNU coreutils)'*) ;; *) false ;; esac || return 1
  user=${value%%:*} group=${value#"${value%%:*}"} group=${group#:}
  formers=$(find "$@" -prune '(' ${user:+! -user "$user" -o} ${group:+! -group "$group" -o} -false ')' -printf '+%U:+%G\n') || return 1
  for former in $(printf '%s\n' "$formers" | sort -u); do chown -hR --from="$former" -- "$value" . || return; done
}

one() {
  if mine || { [ "$program" = chown ] && { [ -L "$1" ] || { [ ! -f "$1" ] && [ ! -d "$1" ]; }; }; }; then alter "$1"; return; fi
  # A socket cannot be opened.
  if [ ! -f "$1" ] && [ ! -d "$1" ] && as_owner "$(printf '.\0' | writers)" "$1" 2>/dev/null; then return; fi
  entry_name=${1#./}
  on "$program" -- "$value"
}

# in_directory ./NAME...: in "$directory".
in_directory() (
  [ $# != 0 ] && exists "$top${directory#.}/" || exit 0
  enter "$top${directory#.}/."
  if mine || { [ "$program" = chown ] && has_no_foreign_file "$@" -prune; }; then alter "$@" && exit; fi 2>/dev/null
  for name; do
    message=$(one "$name" 2>&1) || ! exists "$name" || { printf '%s\n' "$message" >&2; exit 1; }
  done
)

enter "$top/."
others=$(writers)
if [ -z "$others" ]; then alter "$@"; else whole_tree "$@" || as_owner "$others" "$@"; fi 2>/dev/null && exit

directory=
for path; do
  if [ "${path%/*}" != "$directory" ]; then
    [ -z "$directory" ] || in_directory "$@" || exit
    directory=${path%/*}
    set --
  fi
  set -- "$@" "./${path##*/}"
done
in_directory "$@"
