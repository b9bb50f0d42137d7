# title: reload dockerd and verify that it accepts the settings
# systemctl reload succeeds even if dockerd rejects the file; only a daemon event reports
# success. Without the event, this restores the old file with an old modification time: dockerd
# would not start with the new one.

since=$(date +%s.%N)
systemctl reload docker.service || exit
for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do
  [ -z "$(docker events --since "$since" --until "$(date +%s.%N)" --filter type=daemon --filter event=reload)" ] ||
    exec touch STAMP
  sleep 0.5
done
cat >"$1.old" && touch -d "@$((${since%.*} - 1))" -- "$1.old" && mv -f -- "$1.old" "$1"
[ -s "$1" ] || rm -f -- "$1"
echo "dockerd rejected the settings; the old file was restored. dockerd reported:" >&2
journalctl --unit=docker.service --since="@${since%.*}" --output=cat --no-pager --lines=5 >&2
exit 1
