# title: end the log for undo
# usage: RUN.PROJECT.HOST open|finished|failed|discarded HOSTS_OF_THE_RUN <LINES
# include undo-directory.sh
case $2 in
  discarded) rm -rf -- "$log_dir" ;;
  finished) cat && printf 'finished\n%s\n' "$3" >>"$log_dir/run" || give_up ;;
  failed) cat && printf 'finished\n%s\nfailed\n' "$3" >>"$log_dir/run" || give_up ;;
  *) cat || give_up ;;
esac
exit 0
