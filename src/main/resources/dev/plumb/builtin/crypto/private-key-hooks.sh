# The hooks of the placement script that write a private key: a new one, or the one in $PLUMB_KEPT.
# Standard input has the passphrase.

private_key() {
  if [ "$PLUMB_KEPT" ]; then
    openssl pkey -in "$PLUMB_KEPT" -passin env:PLUMB_PASSPHRASE
  elif [ "$PLUMB_ALGORITHM" = DSA ]; then
    openssl genpkey -genparam -algorithm DSA -pkeyopt "$PLUMB_PARAMETER" | openssl genpkey -paramfile /dev/stdin
  else
    openssl genpkey -algorithm "$PLUMB_ALGORITHM" ${PLUMB_PARAMETER:+-pkeyopt "$PLUMB_PARAMETER"}
  fi
}
fill() {
  IFS= read -r PLUMB_PASSPHRASE
  export PLUMB_PASSPHRASE
  key=$(private_key) || exit
  printf '%s\n' "$key" | openssl pkey ${PLUMB_TRADITIONAL:+-traditional} ${PLUMB_CIPHER:+"-$PLUMB_CIPHER" -passout env:PLUMB_PASSPHRASE}
}
received() { :; }
