# title: describe the paths of a change
# usage: [c]PATH...
# Prints a line for each: its type, and with c the digest of a file or the target of a link.
# The status is always 0, so that the change runs.
describe() {
  parent=${1%/*}
  until [ -e "$parent/" ]; do parent=${parent%/*}; done
  if [ -L "$1" ] && [ "$2" ]; then printf 'LINK %s\n' "$(readlink -- "$1" | head -n 1)"
  elif [ -L "$1" ]; then echo OTHER
  elif [ -d "$1" ]; then echo DIRECTORY
  elif [ -f "$1" ] && [ "$2" ] && digest=$(sha256sum <"$1"); then echo "FILE ${digest%% *}"
  elif [ -e "$1" ] || [ ! -x "$parent/" ]; then echo OTHER
  else echo MISSING; fi
}
for each; do describe "/${each#*/}" "${each%%/*}"; done 2>/dev/null
exit 0
