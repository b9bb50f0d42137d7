# title: end the log for undo
# usage: RUN.PROJECT.HOST open|finished|failed|discarded HOSTS_OF_THE_RUN [empty] <LINES
# shellcheck disable=SC3065 # every sh has -k
trap '[ "$2" = discarded ] || { [ -d "$log_dir" ] && [ ! -k "$log_dir" ]; } || echo "plumb: the log for undo is unwritten" >&2' EXIT
# include undo-directory.sh
# The end of a run must not take the place of its header.
mark() { [ ! -s "$log_dir/run" ] || printf '%s\n' "$@" >>"$log_dir/run"; }
[ -z "$4" ] || printf %s "$4" >"$log_dir/empty"
case $2 in
  discarded) rm -rf -- "$log_dir" ;;
  finished) cat && mark finished "$3" || give_up ;;
  failed) cat && mark finished "$3" failed || give_up ;;
  *) cat || give_up ;;
esac
exit 0
