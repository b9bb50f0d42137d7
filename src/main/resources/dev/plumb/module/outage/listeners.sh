# Prints the address and the inode of each TCP socket that listens. The kernel lists these first.
listeners() {
  for table in /proc/net/tcp /proc/net/tcp6; do
    sed -nE '1d; /^ *[^ ]+ [^ ]+ [^ ]+ 0A /!q; s/^ *[^ ]+ ([^ ]+)( +[^ ]+){7} +([0-9]+).*/\1 \3/p' "$table"
  done
}
