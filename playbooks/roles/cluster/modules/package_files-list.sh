#!/bin/sh
# usage: PACKAGE...
# Prints "PACKAGE: FILE". The pattern leaves out configuration files, and manuals, which many hosts do not install.
# Digests are computed only if a file is missing or was touched after the installation.
# shellcheck disable=SC2016 # The inner shell expands them.
for package; do
  sums=/var/lib/dpkg/info/$package.md5sums
  [ ! -e "$sums" ] || sed -nE 's,^[0-9a-f]+  ((usr/)?(s?bin|lib|libexec|share/java)/),/\1,p' "$sums" |
    xargs -r -d '\n' sh -c 'find "$@" -maxdepth 0 -newercc "$0"' "$sums" 2>&1 | grep -q . || continue
  [ ! -e "$sums" ] || sed -nE 's,^[0-9a-f]+  ((usr/)?s?bin/),/\1,p' "$sums" |
    xargs -r -d '\n' sh -c 'find "$@" -maxdepth 0 -type f ! -perm /111 -printf "$0: %p\n" 2>/dev/null' "$package"
  dpkg --verify "$package" 2>/dev/null |
    sed -nE "s,^(missing|..5......) +((/usr)?/(s?bin|lib|libexec|share/java)/.*),$package: \2,p" | head -n 1
done
