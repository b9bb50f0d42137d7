# Restores the paths on standard input from the copy, and prints them. The rejected files stay in "$copy.rejected".
# shellcheck disable=SC2154 # daemon-functions.sh sets the variables
restore() {
  # An old time claims that the running process has read the file.
  preserved=mode,ownership
  ! is_same_process || preserved=$preserved,timestamps
  rm -rf -- "$copy.rejected"
  while IFS= read -r path; do
    { mkdir -p -- "$copy.rejected${path%/*}" && cp -Lp -- "$path" "$copy.rejected$path"; } 2>/dev/null
    if [ -f "$copy/root$path" ]; then
      (umask 022; mkdir -p -- "${path%/*}") && target=$(readlink -f -- "$path") &&
        cp --preserve=$preserved -- "$copy/root$path" "$target.plumb-former" && mv -f -- "$target.plumb-former" "$target"
    else
      rm -f -- "$path"
    fi || return
    printf '%s\n' "$path"
  done
  systemctl daemon-reload
}

# Fails unless the daemon serves as it did with the copy.
start_again() {
  # A daemon may have removed the socket that systemd listens on, or made it fail with its own start limit.
  sockets=$(show TriggeredBy | tr ' ' '\n' | grep '[.]socket$')
  # shellcheck disable=SC2046,SC2086 # split on purpose
  {
    systemctl stop -- "$unit" $sockets
    systemctl reset-failed -- "$unit" $sockets
    systemctl start --no-block -- "$unit" $sockets $(stored dependents)
  } >/dev/null 2>&1
  stays "$(stored serves)"
}
