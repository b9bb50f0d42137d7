_journal=/var/lib/plumb/temporary; [ -O / ] || { read -r _x </proc/sys/kernel/hostname; _journal=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/temporary.$_x; };
