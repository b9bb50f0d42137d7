# A write that fails leaves the record as it is, and notes that in ways that need no space: the sticky bit
# of "$f", and an empty file lost.NAME that names the playbook. The next write turns the bit into a line.
# plumb 0.7 has moved such a record to managed.outdated, and has begun another one.
# include record-directory.sh
f=$d/managed

# The lines are those of RecordLog, with their checksums.
print_gap() {
  set -- "$d"/lost.*
  if [ -e "$1" ]; then printf '\n12345040 older lost\n'; else printf '\n45efb334 older\n'; fi
}
whole_lines() { head -n $(($(wc -l <"$1"))) "$1"; }
has_outdated() { [ -f "$f.outdated" ] && [ -O "$f.outdated" ] && [ ! -h "$f.outdated" ]; }
print_joined() {
  echo 'plumb_applied 2' && { ! has_outdated || { whole_lines "$f.outdated" && echo '2c8c223e older outdated'; }; } && cat "$f"
}
