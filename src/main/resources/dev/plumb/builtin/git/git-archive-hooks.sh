# runs after host/files/placement-functions.sh
fill() {
  git=$PLUMB_GIT dest=$source
  # include git-archive.sh
  pack
}
received() { :; }
