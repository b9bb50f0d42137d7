# title: list the runs that can be undone
# Prints three lines for each: its directory, its header, and whether it has finished.
# include engine/drift/trust.sh
[ -e "$d/undo" ] || exit 0
trust "$d/undo"
for each in "$d"/undo/*; do
  [ -s "$each/run" ] || continue
  { IFS= read -r header; read -r end; } <"$each/run"
  printf '%s\n' "$each" "$header" "${end:-open}"
done
