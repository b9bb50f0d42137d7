# Sets "$_lock" to the file of a user's lock. It is where only that user can write: for root in /run, for others
# in their home, which several hosts may share. The text is part of the loop, and has its restrictions.

_lock=/run/plumb/lock;
if [ -w /run ]; then :; else
  read -r _word </proc/sys/kernel/hostname;
  _lock=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/lock.$_word;
fi;
[ -z "$PLUMB_TRAINING_RECORD" ] || _lock=$PLUMB_TRAINING_RECORD.lock;
