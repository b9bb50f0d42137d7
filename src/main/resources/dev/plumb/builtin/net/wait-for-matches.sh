# title: lines that match:
# $1 path, $2 "there" or "gone", $3 expression, $4 the same for a grep without -P

# include host/files/exists.sh
found=gone
if exists "$1" && [ -e "$1" ]; then
  [ -f "$1" ] || { echo "$1 is not a regular file" >&2; exit 2; }
  grep -Pzq -e "(?m)$3" -- "$1" 2>/dev/null
  status=$?
  if [ "$status" = 2 ]; then
    grep -Eq -e "$4" -- "$1"
    status=$?
  fi
  case $status in
    0)
      found=there
      # For the groups in the result.
      grep -Pzo -e "(?m)$3" -- "$1" 2>/dev/null | head -c 65536
      ;;
    1) ;;
    *) exit 2 ;;
  esac
fi
[ "$found" = "$2" ]
