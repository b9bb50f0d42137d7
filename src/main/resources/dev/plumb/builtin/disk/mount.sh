# title: mount

# include mount-shared.sh
if secure; then
  if [ "$PLUMB_FSTAB" = /etc/fstab ]; then exec mount "$1"; else exec mount -T "$PLUMB_FSTAB" "$1"; fi
fi
into "$entry_name"
# No temporary directory: removing one would remove the files that are mounted there.
staging=/run/plumb-mount
release() { umount "$staging"; rmdir "$staging"; } 2>/dev/null
release
at_exit release
( umask 077; mkdir "$staging" ) || exit
mount -t "$PLUMB_TYPE" -o "$PLUMB_OPTIONS" -- "$PLUMB_SOURCE" "$staging" && mount --no-canonicalize --bind "$staging" .
