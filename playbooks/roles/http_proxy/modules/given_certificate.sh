#!/bin/sh
# usage: FILE    Writes the certificate and the key of standard input, if they belong together.
umask 077
trap 'rm -f -- "$1.new"' EXIT
cat >"$1.new" || exit
if ! public=$(openssl x509 -in "$1.new" -noout -pubkey 2>/dev/null) ||
  [ "$public" != "$(openssl pkey -in "$1.new" -passin pass: -pubout 2>/dev/null)" ]; then
  echo "The key does not match the first certificate. Both must be in PEM format, and the key without a password." >&2
  exit 1
fi
sync -- "$1.new" && mv -fT -- "$1.new" "$1"
