# title: read what is left to compare for
# usage: RUN.PROJECT.HOST
# include engine/drift/trust.sh
[ -e "$d/undo/$1/due" ] || exit 0
trust "$d/undo" "$d/undo/$1" "$d/undo/$1/due"
cat "$d/undo/$1/due"
