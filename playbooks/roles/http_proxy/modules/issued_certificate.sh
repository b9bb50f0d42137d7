#!/bin/bash
# A server's certificate from the CA whose private number is a secret of cluster_secret. Each host makes its own certificate of that CA.
# All have the same key and subject, so a browser that trusts one trusts every host, also after a restore.
#
# usage: state|issue SECRET_FILE CA_FILE PEM_FILE NAMES DAYS    DAYS: those that must be left, or of a new certificate
set -euo pipefail
secret=$2 ca=$3 pem=$4 names=$5 days=$6

# The digits around the secret make it an ECPrivateKey of RFC 5915 on the curve P-256.
ca_key() {
  { printf 30310201010420 && tr -d '\n' <"$secret" | tr a-f A-F && printf A00A06082A8648CE3D030107; } |
    basenc -d --base16 | openssl pkey -inform DER "$@"
}

has_ca() {
  [[ -s $secret && -s $ca ]] && cmp -s <(ca_key -pubout) <(openssl x509 -in "$ca" -noout -pubkey)
}

state() {
  if [[ ! -s $pem ]]; then
    echo absent
  elif ! openssl x509 -in "$pem" -noout || ! cmp -s <(openssl pkey -in "$pem" -pubout) <(openssl x509 -in "$pem" -noout -pubkey); then
    echo damaged
  elif ! openssl x509 -in "$pem" -noout -checkend $((days * 86400)) >/dev/null; then
    echo "ends within $days days"
  elif ! has_ca || ! openssl verify -trusted "$ca" "$pem" >/dev/null; then
    echo "not of the cluster's CA"
  elif ! grep -qxF "# $names" "$pem"; then
    echo 'for other names'
  else
    echo valid
  fi
}

issue() {
  local key
  umask 077
  has_ca || openssl req -x509 -config /dev/null -key <(ca_key) -days 10950 -out "$ca" \
    -subj "/CN=plumb cluster $(ca_key -pubout | sha256sum | cut -c -12)" -addext subjectKeyIdentifier=hash \
    -addext basicConstraints=critical,CA:true,pathlen:0 -addext keyUsage=critical,keyCertSign
  key=$(openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256)
  {
    printf '# %s\n%s\n' "$names" "$key"
    openssl req -x509 -config /dev/null -key <(echo "$key") -CA "$ca" -CAkey <(ca_key) -days "$days" -subj '/CN=plumb proxy' \
      -addext "subjectAltName=$names" -addext basicConstraints=critical,CA:false -addext keyUsage=critical,digitalSignature \
      -addext extendedKeyUsage=serverAuth -addext authorityKeyIdentifier=keyid
  } >"$pem.new"
  sync -- "$pem.new"
  mv -fT -- "$pem.new" "$pem"
}

case $1 in
  state) state ;;
  issue) issue ;;
esac
