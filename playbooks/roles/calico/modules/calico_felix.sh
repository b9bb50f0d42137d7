#!/bin/sh
# usage: SECONDS    Prints the end of Felix's log if two processes in a row end before that age. One end is no fault: Felix restarts
# itself after a change of its settings. A node without any Felix is the subject of the module calico_node.

# Field 22 is the start time in hundredths of a second, which for cut itself is the present.
start_of() { cut -d ' ' -f 22 "$1/stat" 2>/dev/null; }

find_felix() {
  for _ in 1 2 3 4 5; do
    process=$(grep -lsx calico-felix /proc/[0-9]*/comm | head -n 1)
    [ -z "$process" ] || return 0
    grep -qsxE 'bird|calico-bgp-daem' /proc/[0-9]*/comm || return 1
    sleep 1
  done
  return 1
}

for _ in first second; do
  find_felix || exit 0
  while started=$(start_of "${process%/comm}") && ! grep -qs '^State:.Z' "${process%/comm}/status"; do
    [ $(($(start_of /proc/self) - started)) -lt $(($1 * 100)) ] || exit 0
    sleep 1
  done
  sleep 1
done
echo 'Its log ends with:'
tail -n 5 /var/log/calico/felix/current 2>&1 | sed 's/^/    /'
