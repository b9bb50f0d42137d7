# Sets "$_seen" to the run that has the lock, with "+" if it still runs: see lock.sh.
# The text is part of the loop, and has its restrictions.
# include lock-file.sh
_seen=-; read -r _pid _seen _word <"$_lock" && kill -s 0 "$_pid" && _seen=$_seen+;
