# title: modes of directories
# Argument: a directory. Prints a line with the mode of the nearest one that exists and of each above it, then its path.

above=$1
while [ "$above" ] && [ ! -d "$above" ]; do above=${above%/*}; done
cd -P -- "$above/" || exit
above=${PWD%/}
set --
while [ "$above" ]; do
  set -- "$@" "$above"
  above=${above%/*}
done
stat -c %a "$@" / && printf %s "$PWD"
