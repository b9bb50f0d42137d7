# Fixed text: whatever differs comes as an argument or in the environment, never in the program.

check() {
  x=$1 n=$(($# - 1))
  shift
  while [ "$n" -gt 0 ]; do
    word=$1
    shift
    case $word in *%s*) word=${word%%%s*}$x${word#*%s} ;; esac
    set -- "$@" "$word"
    n=$((n - 1))
  done
  "$@"
}
placed() { :; }
