unit=$1 data=$2 served=${SERVED-} damage=${DAMAGED-}
# 0 if the file system does not record creation times.
began=$(stat -c %W -- "$data" 2>/dev/null) || began=0
journal() {
  journalctl --quiet --no-pager --output=short-unix --no-hostname --unit="$unit" --lines=400 2>/dev/null |
    awk -v began="$began" -v served="$served" '
      /^[0-9]/ && $1 > began + 1 { sub(/^[^ ]* [^ ]* /, ""); lines[++n] = $0; if ($0 ~ served) first = n }
      END { for (i = first + 1; i <= n; i++) print lines[i] }'
}
# A full disk or a wrong mode is no damage, and would hit new data as well.
damaged() {
  [ -n "$damage" ] && [ "$began" != 0 ] && journal | grep -viE 'permission denied|no space left' | grep -qE -- "$damage"
}
last_lines() {
  journal | grep -vE '^([[:space:]]|goroutine |created by |INFO |recognized and used |Failed to start |$)|^[^ ]*\(.*\)$|"level":"info"|^St(art|opp)(ed|ing) |\.service: (Sched|Consum|Failed with)' |
    tail -n 6 | cut -c 1-300
}
