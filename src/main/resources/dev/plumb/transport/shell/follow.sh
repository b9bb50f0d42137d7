# follow JOB: sends what a job prints while it runs, in lines that are short enough to be written at once.
# unfollow: ends that, and keeps the status of the job.

# runs after loop.sh
send_new() {
  for _word in $(dd bs=65536 count=1 | od -An -v -tx1 | tr -d ' \n' | fold -w 2000); do echo "$_nonce live $1 $_word"; done
}
follow() {
  (
    trap - EXIT HUP INT TERM PIPE
    exec 3<"$_dir/$1.o" 4<"$_dir/$1.e" 5>&- 6>&- 9>&-
    while { sleep 0.5 || sleep 1; } >/dev/null && kill -s 0 $$; do send_new o <&3; send_new e <&4; done
  ) </dev/null &
  _follower=$!
}
unfollow() { _code=$?; kill -s KILL "$_follower"; wait "$_follower"; return $_code; }
