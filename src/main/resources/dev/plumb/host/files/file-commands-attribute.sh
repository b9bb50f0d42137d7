# attribute PATH... runs "$program" (chown, chgrp or chmod) with "$value" on paths of one directory.
# A link at the first path is followed if "$follow" is set.

# runs after remote/enter.sh
attribute() {
  # shellcheck disable=SC2154 # set by the caller
  enter "$1" "$follow"
  if [ $# = 1 ]; then set -- "$entry_name"; else for path; do set -- "$@" "${path##*/}"; shift; done; fi
  if mine; then
    for path; do set -- "$@" "./$path"; shift; done
    alter "$@"
  else
    for entry_name; do ( single ) || exit; done
  fi
}
# shellcheck disable=SC2154 # set by the caller
alter() { case $program in chmod) chmod -- "$value" "$@" ;; *) "$program" -h -- "$value" "$@" ;; esac; }
single() {
  if [ -L "./$entry_name" ] && [ "$program" != chmod ]; then alter "./$entry_name"
  else on "$program" -- "$value"; fi
}
