# After unpacking, a list of all files with their digests stays in the state directory, under the
# digest of what was asked for. The task is in sync while that list holds.
#
# While files are moved, a note states that "creates" and the list prove nothing.

# include host/files/exists.sh
if [ "$(id -u)" = 0 ]; then st=/var/lib/plumb/archives; else st=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/archives; fi
list() { k=$(printf '%s\n' "$@" | sha256sum) && l=$st/${k%% *}; }
seal() { k=$(cat -- "$l" "$l.others" "$l.names" | sha256sum) && echo "1 ${k%% *}"; }
unfinished() { list "$1" "${2:-$3}" && moving=$l.unfinished; }
