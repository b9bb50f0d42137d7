#!/bin/sh
# usage: DIRECTORY PASSWORD_FILE    Prints "missing PATH" or "damaged PATH" if the last scheduled backup is not as it was made.
set -eu
[ -h "$1/newest" ] || exit 0
file=$1/$(readlink "$1/newest")
[ -e "$file" ] || { echo "missing $file" && exit; }
# The backup was verified before its link was made, so only a file that has changed since then is read.
changed=$(find "$file" -cnewer "$1/newest")
[ -n "$changed" ] || exit 0
gpg --no-options --version >/dev/null
for password in "$2" "${2%/*}"/used/*; do
  if gpg --no-options --no-keyring --no-random-seed-file --no-autostart --no-symkey-cache --batch --pinentry-mode loopback \
    --passphrase-file "$password" --status-fd 3 --decrypt "$file" 3>&1 >/dev/null 2>&1 | grep -q DECRYPTION_OKAY; then exit; fi
done
echo "damaged $file"
