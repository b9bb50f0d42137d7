# title: restore the unread files of
# Restores those of the given files that have changed since the daemon started, and prints them.
# Only a daemon that has failed, or is still starting, is started again. DaemonFallback explains the exit statuses.
# include daemon-functions.sh
# include daemon-restore.sh
started=0
[ "$(show ActiveState)" != active ] || started=$(start_time)
paths=$(changed | while IFS= read -r path; do
  for given; do [ "$given" != "$path" ] || is_older "$path" "$started" || printf '%s\n' "$path"; done
done)
[ "$paths" ] || exit 0
printf '%s\n' "$paths" | restore || exit 12
case $(show ActiveState) in failed | activating) start_again || exit 13; exit 14 ;; esac
