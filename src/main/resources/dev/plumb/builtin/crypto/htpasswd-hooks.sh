# Writes the file with the new line of the user, or without it.

# runs after host/files/placement-functions.sh
fill() {
  hash=
  if [ "$PLUMB_SCHEME" ]; then
    hash=$(openssl passwd "$PLUMB_SCHEME" -stdin) && [ "$hash" ] || exit 1
  fi
  enter "$source" yes
  if [ -e "./$entry_name" ]; then
    opened
    while IFS= read -r line || [ "$line" ]; do
      case $line in
        "$PLUMB_NAME":*) [ -z "$hash" ] || printf '%s:%s\n' "$PLUMB_NAME" "$hash"; hash= ;;
        *) printf '%s\n' "$line" ;;
      esac
    done <&3
  fi
  [ -z "$hash" ] || printf '%s:%s\n' "$PLUMB_NAME" "$hash"
}
received() { :; }
