# title: restore the settings of ufw from before
# usage: RUN.PROJECT.HOST
# The status is 0 if ufw was enabled, and is so again.
# include engine/drift/trust.sh
trust "$d/undo" "$d/undo/$1"
saved=$d/undo/$1/due.ufw
[ -s "$saved" ] && command -v ufw >/dev/null && ufw disable && tar -C / -xpf "$saved" && ufw --force enable
