# Fixed text: whatever differs comes as an argument or in the environment, never in the program.

check() {
  checked_file=$1 words_left=$(($# - 1))
  shift
  while [ "$words_left" -gt 0 ]; do
    word=$1
    shift
    case $word in *%s*) word=${word%%%s*}$checked_file${word#*%s} ;; esac
    set -- "$@" "$word"
    words_left=$((words_left - 1))
  done
  "$@"
}
placed() { :; }
