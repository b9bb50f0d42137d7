# The serial number, the time and the signature differ each time. An expired certificate, or one that the
# authority did not sign, shows nothing, so that it differs from a new one.

make() {
  if [ "$PLUMB_DATES" ] && [ "$1" = final ]; then make_dated; return; fi
  if [ "$PLUMB_CA" ]; then set -- -CA "$PLUMB_CA" -CAkey "$PLUMB_KEY"; else set -- -signkey "$PLUMB_KEY"; fi
  # shellcheck disable=SC2153 # set by the caller
  if [ "$PLUMB_CSR" ]; then set -- -req -in "$PLUMB_CSR" -copy_extensions copy "$@"; else set -- -new -subj / "$@"; fi
  # shellcheck disable=SC2153 # set by the caller
  openssl x509 "$@" -passin stdin "-$PLUMB_DIGEST" -days "$PLUMB_DAYS" \
    -set_serial "0x$(openssl rand -hex 16)" -extfile /proc/self/fd/3 3<<END
$PLUMB_IDENTIFIERS
END
}
# shellcheck disable=SC2034 # PLUMB_DATES has two sums, which may use it
[ -z "$PLUMB_DATES" ] || now=$(date +%s)
# Before openssl 3.4, only the command "ca" takes dates. It needs a database.
# shellcheck disable=SC2154 # _tmp is set by temporary, which the placement defines
make_dated() {
  temporary && : >"$_tmp/index" && IFS= read -r passphrase || return
  cat >"$_tmp/config" <<END
[authority]
database = $_tmp/index
rand_serial = yes
policy = any
copy_extensions = copy
x509_extensions = identifiers
[any]
[identifiers]
$PLUMB_IDENTIFIERS
END
  if [ "$PLUMB_CA" ]; then
    set -- -cert "$PLUMB_CA" -in "$PLUMB_CSR"
  else
    # -selfsign requires a request of the signing key itself.
    printf '%s\n' "$passphrase" | make draft >"$_tmp/draft" &&
      with_passphrase x509 -x509toreq -copy_extensions copy -in "$_tmp/draft" -signkey "$PLUMB_KEY" -out "$_tmp/request" || return
    # That request lacks the identifiers of keys.
    openssl asn1parse -in "$_tmp/draft" | awk -F: '
      name && /HEX DUMP/ { print name "KeyIdentifier = DER:" $NF; name = "" }
      /OBJECT.*Key Identifier/ { name = /Subject/ ? "subject" : "authority" }' >>"$_tmp/config"
    set -- -selfsign -in "$_tmp/request"
  fi
  with_passphrase ca "$@" -config "$_tmp/config" -name authority -batch -notext -preserveDN -outdir "$_tmp" \
    -keyfile "$PLUMB_KEY" -md "$PLUMB_DIGEST" \
    -startdate "$(date -u -d "@$((${PLUMB_DATES% *}))" +%Y%m%d%H%M%SZ)" -enddate "$(date -u -d "@$((${PLUMB_DATES#* }))" +%Y%m%d%H%M%SZ)"
}
with_passphrase() { printf '%s\n' "$passphrase" | openssl "$@" -passin stdin; }
show() {
  certificate=$(cat)
  if [ -z "$PLUMB_DATES" ] || [ $((${PLUMB_DATES#* })) -gt "$now" ]; then
    printf '%s\n' "$certificate" | openssl x509 -noout -checkend 0 >/dev/null || return
  fi
  # The two commands write the extensions in different orders.
  printf '%s\n' "$certificate" | openssl x509 -noout -text |
    sed '/^        Serial Number/,/^        Signature Algorithm/d; /^        Validity/,/^            Not After/d; /^    Signature Algorithm/,$d' |
    awk '/^            [^ ]/ { section = $0; line = 0 } { print section, ++line, $0 }' | sort
}
