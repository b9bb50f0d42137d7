#!/bin/sh
# usage: compare|write SECRET_FILE PRIVATE MODE PUBLIC PREFIX
# The digits around the secret make it an ECPrivateKey of RFC 5915 on the curve P-256. ssh-keygen reads its input twice, so it gets
# only the public key.
verb=$1
shift
private() {
  { printf 30310201010420; tr -d '\n' <"$1" | tr a-f A-F; printf A00A06082A8648CE3D030107; } | basenc -d --base16 | openssl pkey -inform DER
}
public() { printf %s "$5"; private "$1" | openssl pkey -pubout | ssh-keygen -i -m PKCS8 -f /dev/stdin; }
if [ "$verb" = compare ]; then
  [ "$(stat -c %a "$2")" = "$3" ] && private "$@" | cmp -s - "$2" && public "$@" | cmp -s - "$4" || exit 1
else
  umask 077 && private "$@" >"$2" && chmod "$3" "$2" && public "$@" >"$4" && chmod 644 "$4"
fi
