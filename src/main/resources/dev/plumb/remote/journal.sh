# Sets "$_journal" to the list of temporary files that place.sh keeps. Several hosts may share a home directory.
# The text is part of the loop on a host, and has its restrictions.

_journal=/var/lib/plumb/temporary; [ -O / ] || { read -r _word </proc/sys/kernel/hostname; _journal=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/temporary.$_word; };
[ -z "$PLUMB_TRAINING_RECORD" ] || _journal=$PLUMB_TRAINING_RECORD.temporary;
