attribute() {
  enter "$1" "$w"
  if [ $# = 1 ]; then set -- "$a"; else for k; do set -- "$@" "${k##*/}"; shift; done; fi
  if mine; then
    for k; do set -- "$@" "./$k"; shift; done
    alter "$@"
  else
    for a; do ( single ) || exit; done
  fi
}
alter() { case $z in chmod) chmod -- "$v" "$@" ;; *) "$z" -h -- "$v" "$@" ;; esac; }
single() {
  if [ -L "./$a" ] && [ "$z" != chmod ]; then alter "./$a"
  else on "$z" -- "$v"; fi
}
