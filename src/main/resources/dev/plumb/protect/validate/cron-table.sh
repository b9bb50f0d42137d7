# Argument: a table with a user in each entry. cron ignores the whole file for one bad line.
table=$1 number=0 status=0 debian= asks=
[ -f "$table" ] || exit 0
[ ! -e /etc/debian_version ] || debian=yes
# The option has another meaning for cronie.
crontab -h </dev/null 2>&1 | grep -q -- '-n.*dry run' && echo '@daily true' | crontab -n - >/dev/null 2>&1 && asks=yes
remark() { printf '%s\n' "$table:$number: $1"; }
complain() {
  remark "$1"
  status=1
}
# is_field TEXT LOWEST HIGHEST NAMES. Debian's cron takes a step only after a range, and a name only with three letters.
is_field() {
  printf '%s\n' "$1" | awk -F, -v lowest="$2" -v highest="$3" -v names="^($4)${debian:+\$}" -v debian="$debian" '
    function is_value(text) { return text ~ /^[0-9]+$/ ? text + 0 >= lowest && text + 0 <= highest : tolower(text) ~ names }
    {
      if (debian) sub(/#.*/, "")
      if (NF == 0) exit 1
      for (i = 1; i <= NF; i++) {
        range = $i
        if (debian && range ~ /^[0-9]+\//) exit 1
        sub(/\/0*[1-9][0-9]*$/, "", range)
        ends = split(range, end, "[-~]")
        if (range != "*" && range != "~" && !(ends >= 1 && ends <= 2 && is_value(end[1]) && is_value(end[ends]))) exit 1
      }
    }'
}
# has_time WORD...: for a host whose crontab cannot test a line. Only cronie allows a leading -.
has_time() {
  case $1 in @reboot | @yearly | @annually | @monthly | @weekly | @daily | @midnight | @hourly) return ;; esac
  minute=$1
  [ -n "$debian" ] || minute=${1#-}
  [ $# -ge 5 ] && is_field "$minute" 0 59 ' ' && is_field "$2" 0 23 ' ' && is_field "$3" 1 31 ' ' &&
    is_field "$4" 1 12 'jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec' && is_field "$5" 0 7 'sun|mon|tue|wed|thu|fri|sat'
}
# test_job USER COMMAND...: crontab reads a user's table, so it takes both for the command.
test_job() {
  if [ $# -lt 2 ]; then
    complain 'the time must be followed by a user and a command'
  elif ! id -u -- "$1" >/dev/null 2>&1; then
    case $1 in
      */*) complain "the time must be followed by a user, not by $1" ;;
      *) complain "no such user: $1. The time must be followed by a user" ;;
    esac
  else
    shift
    command=$(printf '%s\n' "$*" | sed 's/\\%/_/g')
    start=${command%%\%*}
    # What follows is the input of the command, which may be meant. After a + it is the format of date.
    [ "$command" = "$start" ] || { [ "$start" = "${start%+}" ] && printf '%s\n' "$start" | sh -n 2>/dev/null; } ||
      remark 'cron ends the command at a % without a backslash'
  fi
}
[ -z "$(find -L "$table" ! -user root -o -perm -g+w -o -perm -o+w)" ] || complain 'cron ignores a table that others than root can write'
set -f
ended=yes
while IFS= read -r line || { ended= && [ -n "$line" ]; }; do
  number=$((number + 1))
  # shellcheck disable=SC2086 # split on purpose
  set -- $line
  case ${1-#} in \#*) continue ;; esac
  [ -n "$ended" ] || complain 'the last line has no line ending'
  if [ -n "$asks" ] && ! answer=$(printf '%s\n' "$line" | crontab -n - 2>&1); then
    complain "$(printf '%s\n' "$answer" | sed -n '1{s/^"-":[0-9]*: //;p;}')"
    continue
  fi
  case $1 in [A-Za-z0-9_\"\']*=*) continue ;; esac
  case ${2-} in =*) continue ;; esac
  if [ -z "$asks" ] && ! has_time "$@"; then
    complain 'the entry does not begin with five valid fields of a time'
    continue
  fi
  case $1 in @*) shift ;; *) shift $(($# < 5 ? $# : 5)) ;; esac
  test_job "$@"
done <"$table"
exit "$status"
