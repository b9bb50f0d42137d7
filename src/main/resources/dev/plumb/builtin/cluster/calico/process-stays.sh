# stays NAME   whether a process of that name runs and reaches an age of 5 seconds, for which it waits
#
# It leaves the path of that process's comm in "$process".
# A Felix that cannot work is started again and again, so one of them runs at most moments.

stays() {
  # A child that has not yet started its program has the same name, and ends soon.
  # shellcheck disable=SC2013 # these paths have no spaces
  for process in $(grep -lsx -- "$1" /proc/[0-9]*/comm); do
    # Field 22 is the start time in hundredths of a second, which for cut itself is the present.
    while [ "$(cat "$process" 2>/dev/null)" = "$1" ] && started=$(cut -d ' ' -f 22 "${process%/comm}/stat" 2>/dev/null); do
      now=$(cut -d ' ' -f 22 /proc/self/stat)
      [ $((now - started)) -lt 500 ] || return 0
      sleep 1
    done
  done
  return 1
}
