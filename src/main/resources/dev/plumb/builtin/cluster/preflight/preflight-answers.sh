# answers URL   fails if the server does not have the file. Without curl the URL cannot be checked yet.

answers() {
  if command -v curl >/dev/null; then
    curl -fsSIL --connect-timeout 10 --max-time 30 --url "$1" >/dev/null && return
    # Some servers reject HEAD requests.
    [ $? = 22 ] && curl -fsSL --connect-timeout 10 --max-time 30 -r 0-0 --url "$1" >/dev/null
  fi
}
