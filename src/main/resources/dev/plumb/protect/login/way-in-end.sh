# Defines "end_watch DIRECTORY", which prints what the host has restored.
end_watch() {
  [ -d "$1" ] || return 0
  if ! mkdir "$1/decided" 2>/dev/null; then
    waited=0
    while [ ! -e "$1/restored" ] && [ $waited -lt 120 ]; do sleep 1; waited=$((waited + 1)); done
    cat "$1/restored"
  fi
  rm -rf "$1"
}
