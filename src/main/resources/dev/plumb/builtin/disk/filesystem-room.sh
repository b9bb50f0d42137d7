# title: room to grow on
# Prints "yes" if the device "$1" has a file system of the type "$2" that can grow.
# The programs leave a rest unused that is too small for a group of blocks.

export LC_ALL=C
[ "$(blkid -p -o value -s TYPE -- "$1" 2>/dev/null)" = "$2" ] || exit 0
if [ -b "$1" ]; then size=$(blockdev --getsize64 "$1"); else size=$(stat -L -c %s -- "$1"); fi || exit
if [ "$2" = xfs ]; then
  shown=$(xfs_info "$1") || exit
  used=$(printf '%s\n' "$shown" | sed -n 's/^data .*bsize=\([0-9]*\) *blocks=\([0-9]*\).*/\1 \2/p')
else
  shown=$(dumpe2fs -h "$1" 2>/dev/null) || { echo "dumpe2fs cannot read $1" >&2; exit 1; }
  used=$(printf '%s\n' "$shown" | sed -n 's/^Block \(count\|size\): *//p' | tr '\n' ' ')
  used=${used% }
fi
[ $((size - ${used% *} * ${used#* })) -lt 8388608 ] || echo yes
