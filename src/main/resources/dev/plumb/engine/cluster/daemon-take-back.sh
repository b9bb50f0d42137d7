# title: restore the former files of
# Prints the restored paths, and the daemon's reason on standard error. DaemonFallback explains the exit statuses.
# include daemon-functions.sh
# include daemon-restore.sh

# The log of the last process, and of up to two that failed before it: the last may be too young, and the journal can order the lines of
# a short one before its start. A reason can precede a usage text or follow many warnings, so both ends count.
reason() {
  journalctl --sync 2>/dev/null
  journalctl --quiet --no-pager --output=short-unix --no-hostname --unit="$unit" --lines=3000 2>/dev/null | awk -v head="$1" '
    !/^[0-9]/ { next }
    { manager = $2 == "systemd[1]:"; sub(/^[^ ]* [^ ]* /, "") }
    manager && /^Stopped / { run++; next }
    manager && /^Start(ing|ed) / { if (ended[run + 0]) run++; next }
    manager && /^Stopping / { stopped[run + 0] = 1 }
    manager && /: (Main process exited|Control process exited|Failed with result|Deactivated)/ { ended[run + 0] = 1 }
    manager && /^(Stopp|Failed to start )|: (Scheduled|Consumed|Failed with result|Start request)/ { next }
    /^([ \t]|$|goroutine |created by |INFO |I[0-9][0-9][0-9][0-9] |recognized and used )|^[^ ]*\(.*\)$|level"?[:=]"?info|\] info: / { next }
    { lines[run + 0, ++count[run + 0]] = $0 }
    END {
      for (first = run + 0; head && first > run - 2 && ended[first - 1] && !stopped[first - 1]; first--) continue
      for (; first <= run; first++) for (i = 1; i <= count[first]; i++) {
        # Repeated lines differ in their times and ids.
        kind = lines[first, i]
        gsub(/[0-9a-f]*[0-9][0-9a-f]*/, "", kind)
        if (!seen[kind]++) all[++total] = lines[first, i]
      }
      for (i = 1; i <= total; i++) if (i <= head || i > total - 5) print all[i]
    }'
}

if is_same_process; then reason 0; else reason 4; fi >&2
[ -d "$copy" ] || exit 10
paths=$(changed)
[ "$paths" ] || exit 11
printf '%s\n' "$paths" | restore || exit 12
! is_same_process || exit 0
start_again || exit 13
