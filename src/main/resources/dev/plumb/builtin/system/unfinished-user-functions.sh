# The note has up to three words: "account" or "-"; if the home directory is new, its mode; and
# "ranges" if the user gets subordinate ids.

note=/var/lib/plumb/unfinished/user.$1
setting() { sed -n "s/^$1[[:space:]][[:space:]]*//p" /etc/login.defs 2>/dev/null | tail -n 1; }
mode_for() { printf %o $((0777 & ~0${1:-022})); }
begin() {
  [ -O / ] || return 0
  ( umask 022; mkdir -p "${note%/*}" && echo "$@" >"$note" ) || exit
  sync -- "$note" 2>/dev/null || :
}
