# title: end the log for undo
# usage: RUN.PROJECT.HOST open|finished|discarded <LINES
# include undo-directory.sh
case $2 in
  discarded) rm -rf -- "$log_dir" ;;
  finished) cat && echo finished >>"$log_dir/run" || give_up ;;
  *) cat || give_up ;;
esac
exit 0
