# title: read the settings of the web servers
# Arguments: patterns of files. For each, prints "pattern", and then "file" and the indented lines of each file that it matches.
# "nginx -T" would need root, and creates files.
IFS=
for pattern; do
  echo pattern
  set --
  for file in $pattern; do [ ! -f "$file" ] || [ ! -r "$file" ] || set -- "$@" "$file"; done
  [ $# = 0 ] || LC_ALL=C awk 'FNR == 1 { print "file" } FNR <= 20000 { print " " $0 }' "$@"
done
exit 0
