# Lets helpers answer slow questions while the loop answers the others. The script defines "slow JOB", which runs one.
#
# The loop takes jobs from the front and the helpers from the back, so a helper ends with the job that the loop waits for.
# JOB.t has the process id of whoever has taken the job, and JOB.s the status that a helper has got.

# runs after loop.sh
claim() { set -C; if echo "$2" >"$_dir/$1.t"; then set +C; else set +C; return 1; fi; }

# helpers JOB...: starts one for each further core, three at most. The jobs are given last first.
helpers() {
  _left=$(nproc)
  for _place in 2 3 4; do
    [ "$_left" -ge $_place ] && [ $(($# + 1)) -ge $_place ] || return 0
    (
      trap - EXIT HUP INT TERM PIPE
      read -r _pid _word </proc/self/stat || exit
      for _word; do
        claim "$_word" "$_pid" || continue
        slow "$_word"
        echo $? >"$_dir/$_word.s"
      done
    ) </dev/null >/dev/null 9>&- &
  done
}

# answer JOB: runs the job or waits for its helper, and has its status. The loop repeats what a helper could not finish.
answer() {
  if ! claim "$1" $$; then
    if read -r _pid <"$_dir/$1.t"; then wait "$_pid"; else wait; fi
    if read -r _code <"$_dir/$1.s"; then return "$_code"; fi
    echo $$ >"$_dir/$1.t"
  fi
  slow "$1"
}
