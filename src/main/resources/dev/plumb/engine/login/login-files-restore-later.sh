# The first to create the directory "decided" decides: the timer, or the new login. New files of
# PAM stay, because they belong to other services.

d=$1 i=0
while [ $i -lt "$3" ] && [ ! -d "$d/decided" ]; do sleep 1; i=$((i + 1)); done
if mkdir "$d/decided" && cd / && tar -tf "$d/files" >"$d/names"; then
  tar -xpf "$d/files"
  for f in etc/ssh/sshd_config.d/* etc/sudoers.d/*; do
    tar -tf "$d/files" "$f" || rm -f "$f"
  done
  restorecon -f "$d/names"
  usermod -s "$4" "$2"
  systemctl reset-failed ssh sshd
  systemctl restart sshd || systemctl restart ssh || service sshd restart || service ssh restart
fi
rm -rf "$d"
