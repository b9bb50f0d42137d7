# title: make room for a member in
# Keeps a log written since the probe: its member started by itself.

# include remote/enter.sh
for log in "$1"/member/wal/*.wal; do
  [ ! -e "$log" ] || exit 0
done
# include round-builder-move.sh
