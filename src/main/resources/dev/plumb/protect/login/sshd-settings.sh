# title: ports of sshd, and administrators among
# usage: USER...
# sshd prints what its files contain, whether or not it has been restarted. Since OpenSSH 10.5, keywords have mixed case.
echo "connected ${SSH_CONNECTION##* }"
sshd -T 2>/dev/null | sed -n 's/^[Ll]isten[Aa]ddress .*:\([0-9]*\).*/port \1/p; s/^[Pp]ermit[Rr]oot[Ll]ogin no/permitrootlogin no/p'
! systemctl is-active --quiet ssh.socket 2>/dev/null || echo 'socket ssh.socket'
for user; do
  if sudo -n -l -U "$user" /bin/sh >/dev/null 2>&1; then printf 'administrator %s\n' "$user"; fi
  case $(getent shadow "$user") in *:\$*) printf 'password %s\n' "$user" ;; esac
done
