# title: list the runs that can be undone
# Prints six lines for each: its directory, its header, its owner, the number of its hosts, how it has ended, and whether it has saved a state.
# include engine/drift/trust.sh
[ -e "$d/undo" ] || exit 0
trust "$d/undo"
for each in "$d"/undo/*; do
  [ -s "$each/run" ] || continue
  { IFS= read -r header; read -r end; read -r hosts; read -r failed; } <"$each/run"
  # On a full disk, plumb 0.7 has written the end of a run without its header.
  [ "$header" != finished ] || continue
  owner=
  [ ! -f "$each/owner" ] || IFS= read -r owner <"$each/owner"
  printf '%s\n' "$each" "$header" "$owner" "$hosts" "${failed:-${end:-open}}"
  # Older logs lack the file "empty". The sticky bit marks one that could not be written.
  if [ -s "$each/empty" ] || ! { [ -e "$each/empty" ] || [ -k "$each" ] || grep -aq -e '^P ' -e '^J 6:before' "$each/log"; }; then echo empty; else echo state; fi
done
