# title: look for the sources of copies
# Prints each argument that is missing or empty.
for path; do
  if [ -d "$path" ]; then [ -n "$(ls -A -- "$path")" ]; else [ -s "$path" ]; fi || printf '%s\n' "$path"
done
