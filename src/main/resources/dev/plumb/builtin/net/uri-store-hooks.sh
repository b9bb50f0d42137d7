# runs after host/files/placement-functions.sh
# include uri-functions.sh
send
[ ! -d "$dest" ] || dest=${dest%/}/$(response_name "$PLUMB_NAME")
# The result takes the path from this header.
printf 'Plumb-Path: %s\r\n' "$dest" >>"$_tmp/headers"
respond
[ "$code" != 304 ] || exit 0
fill() {
  if [ "$PLUMB_DECOMPRESS" ] && header content-encoding | grep -qi gzip; then gzip -dcf; else cat; fi <"$_tmp/body"
}
received() { :; }
