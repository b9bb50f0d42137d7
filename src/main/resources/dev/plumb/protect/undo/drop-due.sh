# title: mark as compared
# usage: RUN.PROJECT.HOST
# include engine/drift/record-directory.sh
[ -O "$d/undo" ] && [ ! -h "$d/undo" ] || exit 0
rm -f -- "$d/undo/$1"/due*
# A run that has saved nothing leaves no log.
[ -s "$d/undo/$1/run" ] || rm -rf -- "$d/undo/$1"
exit 0
