# Sets "$log_dir" to the directory of the run "$1", and makes its log the standard output.
# The status is always 0: a full disk must not prevent the change that frees it.
# include engine/drift/record-directory.sh
log_dir=$d/undo/$1

# Marks the log as incomplete, in a way that needs no space.
give_up() { chmod +t "$log_dir"; exit 0; }
say() { printf '%s\n' "$@" || give_up; }

[ -d "$d" ] || (umask 022; mkdir -p "$d" && [ -O "$d" ] && [ ! -h "$d" ]) || exit 0
umask 077
[ ! -h "$d/undo" ] && { [ -O "$d/undo" ] || [ ! -e "$d/undo" ]; } || exit 0
[ -d "$log_dir" ] || mkdir -p "$log_dir" || exit 0
command exec >>"$log_dir/log" || give_up
