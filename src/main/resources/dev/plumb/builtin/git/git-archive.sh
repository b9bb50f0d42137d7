# Prints the archive "$PLUMB_ARCHIVE" of the checkout in "$dest". The same commit gives the same bytes.
pack() {
  case $PLUMB_ARCHIVE in *.zip) format=zip ;; *.tar) format=tar ;; *) format=tgz ;; esac
  "$git" -C "$dest" archive "--format=$format" "--prefix=$PLUMB_PREFIX" HEAD
}
