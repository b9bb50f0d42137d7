# title: require the copies
# usage: RUN.PROJECT.HOST
# Fails unless save-before.sh has just saved everything.
# include engine/drift/record-directory.sh
# shellcheck disable=SC3017,SC3067 # Each shell that runs save-before.sh has these tests.
[ ! -h "$d/undo" ] && [ -O "$d/undo" ] && [ ! -k "$d/undo/$1" ] &&
  awk '/^! / { lacks = 1 } /^E$/ { lacked = lacks; lacks = 0; end = NR } END { exit !end || lacked || end != NR }' "$d/undo/$1/log" 2>/dev/null && exit 0
echo "No copy could be saved in $d/undo, so it stays. Free some space there, or name it with --also in a prune." >&2
exit 1
