# title: find out why a new login fails
# Prints "closing" before a shutdown, "port N" for each other port of sshd, and "quiet SECONDS" for each limit on new connections.
# shutdown(8) makes /run/nologin five minutes ahead.
if [ -e /run/systemd/shutdown/scheduled ] || [ "$(systemctl is-system-running)" = stopping ]; then echo closing; fi 2>/dev/null
{
  sshd -T | sed -n 's/^[Ll]isten[Aa]ddress .*:\([0-9]*\).*/\1/p'
  ! systemctl is-active --quiet ssh.socket || systemctl show -p Listen ssh.socket | sed -n 's/.*[:=]\([0-9][0-9]*\) (Stream)$/\1/p'
  ss -Hltnp | sed -n '/"sshd"/{/127\.0\.0\.1:\|\[::1\]:/d;s/^[^:]*\(.*\]\)\{0,1\}:\([0-9][0-9]*\) .*/\2/p;}'
} 2>/dev/null | grep -vx "${SSH_CONNECTION##* }" | sed 's/^/port /'
# Only root can read the packet filter.
[ "$(id -u)" = 0 ] || echo quiet 60
# Limits on pings and on lines of a log do not concern a login.
{ iptables-save; ip6tables-save; nft list ruleset; } 2>/dev/null | grep -iv -e '\(-p\|proto[a-z]*\) [a-z6-]*icmp' -e 'icmp[v6]* type' -e ' log ' -e ' -j [a-z6-]*log' -e 'dport \(80\|443\) ' |
  sed -n 's/.* -m recent .*--seconds \([0-9]*\).*/quiet \1/p; t; /hashlimit\|limit rate\|-m limit/s/.*/quiet 60/p'
exit 0
