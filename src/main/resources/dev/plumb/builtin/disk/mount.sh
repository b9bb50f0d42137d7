# title: mount
# Mounts "$PLUMB_LINE", a line for fstab. fstab gets it only afterwards, so a failure leaves no line that stops the next boot.
# PLUMB_ACTION is remount, replace (another file system is there), create (the directory is new) or mount.

# include mount-shared.sh
temporary || exit
printf '%s\n' "$PLUMB_LINE" >"$_tmp/fstab" || exit
if [ "$PLUMB_ACTION" = remount ]; then
  # mount ignores the "bind" of fstab here, and would change the whole file system of the source.
  case ,$PLUMB_OPTIONS, in *,bind,* | *,rbind,*) how=remount,bind ;; *) how=remount ;; esac
  if secure; then mount -T "$_tmp/fstab" -o "$how" "$1"; exit; fi
  into "$entry_name"
  mount --no-canonicalize -o "remount,bind,$PLUMB_OPTIONS" .
  exit
fi
attach() {
  if secure; then mount -T "$_tmp/fstab" "$1"; return; fi
  # No temporary directory: removing one would remove the files that are mounted there.
  staging=/run/plumb-mount
  release() { umount "$staging"; rmdir "$staging"; } 2>/dev/null
  release
  at_exit release
  ( umask 077; mkdir "$staging" ) || return
  mount -t "$PLUMB_TYPE" -o "$PLUMB_OPTIONS" -- "$PLUMB_SOURCE" "$staging" && ( into "$entry_name"; mount --no-canonicalize --bind "$staging" . )
}
if [ "$PLUMB_ACTION" = replace ]; then
  detach "$1" || no "another file system is still mounted at $1"
fi
if attach "$1"; then
  # With nofail, mount succeeds without its device.
  ! command -v mountpoint >/dev/null || mountpoint -q -- "./$entry_name" && exit 0
  echo "plumb: $PLUMB_SOURCE does not exist; to list it for later, set \"state: present\"" >&2
fi
case $PLUMB_ACTION in
  create) rmdir -- "./$entry_name" ;;
  replace) secure && mount -T "$PLUMB_FSTAB" "$1" || echo "plumb: the former file system is no longer mounted at $1" >&2 ;;
esac
exit 1
