# stays NAME   whether a process of that name runs and reaches an age of 5 seconds, for which it waits
#
# A Felix that cannot work is started again and again, so one of them runs at most moments.

stays() {
  process=$(grep -lsx -- "$1" /proc/[0-9]*/comm | head -n 1)
  [ -n "$process" ] || return 1
  # Field 22 is the start time in hundredths of a second, which for cut itself is the present.
  while started=$(cut -d ' ' -f 22 "${process%/comm}/stat" 2>/dev/null); do
    now=$(cut -d ' ' -f 22 /proc/self/stat)
    [ $((now - started)) -lt 500 ] || return 0
    sleep 1
  done
  return 1
}
