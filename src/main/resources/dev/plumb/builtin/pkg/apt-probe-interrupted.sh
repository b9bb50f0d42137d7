# dpkg keeps a journal, which is empty after each of its runs. apt runs it several times, last for
# triggers; after a script that fails, they stay pending without an interruption. A killed step leaves its
# policy. A dpkg in a container works on another database.

left() {
  set -- /var/lib/dpkg/updates/[0-9]*
  [ -e "$1" ] || grep -qsx '# plumb' /usr/sbin/policy-rc.d || {
    grep -qs '^Status: .* triggers-pending$' /var/lib/dpkg/status &&
      ! grep -q -e '^Status: .* half-' -e '^Status: .* unpacked$' /var/lib/dpkg/status
  }
}
left || exit 0
# shellcheck disable=SC2013
for process in $(grep -lsx -e dpkg -e apt-get -e apt /proc/[0-9]*/comm); do
  process=${process%/comm}/root
  [ -e "$process/" ] && [ ! "$process/var/lib/dpkg" -ef /var/lib/dpkg ] || exit 0
done
! left || echo interrupted
