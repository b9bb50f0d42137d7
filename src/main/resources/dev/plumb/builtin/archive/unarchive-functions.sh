# After unpacking, a list of all files with their digests stays in the state directory, under the
# digest of what was asked for. The task is in sync while that list holds.
#
# While files are moved, a note states that "creates" and the list prove nothing.

# include host/files/exists.sh
if [ "$(id -u)" = 0 ]; then state_dir=/var/lib/plumb/archives; else state_dir=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/archives; fi
list() { sum=$(printf '%s\n' "$@" | sha256sum) && listing=$state_dir/${sum%% *}; }
seal() { sum=$(cat -- "$listing" "$listing.others" "$listing.names" | sha256sum) && echo "1 ${sum%% *}"; }
unfinished() { list "$1" "${2:-$3}" && moving=$listing.unfinished; }
