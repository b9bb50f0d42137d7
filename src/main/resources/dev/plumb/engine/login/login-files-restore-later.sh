# The first to create the directory "decided" decides: the timer, or the new login. New files of
# PAM stay, because they belong to other services.

directory=$1 waited=0
while [ $waited -lt "$3" ] && [ ! -d "$directory/decided" ]; do sleep 1; waited=$((waited + 1)); done
if mkdir "$directory/decided" && cd / && tar -tf "$directory/files" >"$directory/names"; then
  tar -xpf "$directory/files"
  for file in etc/ssh/sshd_config.d/* etc/sudoers.d/*; do
    tar -tf "$directory/files" "$file" || rm -f "$file"
  done
  restorecon -f "$directory/names"
  usermod -s "$4" "$2"
  systemctl reset-failed ssh sshd
  systemctl restart sshd || systemctl restart ssh || service sshd restart || service ssh restart
fi
rm -rf "$directory"
