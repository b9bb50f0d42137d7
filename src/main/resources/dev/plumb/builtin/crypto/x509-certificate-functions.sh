# The serial number, the time and the signature differ each time. An expired certificate, or one that the
# authority did not sign, shows nothing, so that it differs from a new one.

make() {
  if [ "$PLUMB_CA" ]; then set -- -CA "$PLUMB_CA" -CAkey "$PLUMB_KEY"; else set -- -signkey "$PLUMB_KEY"; fi
  # shellcheck disable=SC2153 # set by the caller
  if [ "$PLUMB_CSR" ]; then set -- -req -in "$PLUMB_CSR" -copy_extensions copy "$@"; else set -- -new -subj / "$@"; fi
  openssl x509 "$@" -passin stdin "-$PLUMB_DIGEST" -days "$PLUMB_DAYS" \
    -set_serial "0x$(openssl rand -hex 16)" -extfile /proc/self/fd/3 3<<END
$PLUMB_IDENTIFIERS
END
}
show() {
  certificate=$(cat)
  printf '%s\n' "$certificate" | openssl x509 -noout -checkend 0 >/dev/null || return
  printf '%s\n' "$certificate" | openssl x509 -noout -text |
    sed '/^        Serial Number/,/^        Signature Algorithm/d; /^        Validity/,/^            Not After/d; /^    Signature Algorithm/,$d'
}
