# title: read the log for undo in
# include engine/drift/trust.sh
trust "$d/undo" "$1" "$1/log"
# shellcheck disable=SC3065 # every sh has -k
[ ! -k "$1" ] || echo incomplete
cat "$1/log"
