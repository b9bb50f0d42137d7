# title: end the log for undo
# usage: RUN.PROJECT.HOST open|finished|failed|discarded HOSTS_OF_THE_RUN [empty] <LINES
# include undo-directory.sh
[ -z "$4" ] || printf %s "$4" >"$log_dir/empty"
case $2 in
  discarded) rm -rf -- "$log_dir" ;;
  finished) cat && printf 'finished\n%s\n' "$3" >>"$log_dir/run" || give_up ;;
  failed) cat && printf 'finished\n%s\nfailed\n' "$3" >>"$log_dir/run" || give_up ;;
  *) cat || give_up ;;
esac
exit 0
