#!/bin/sh
# usage: NAME DIRECTORY NPM REGISTRY PACKAGE_JSON    The lock file is on standard input.
# With this strategy, the package contains its dependencies.
set -e
umask 022
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >package-lock.json
printf %s "$5" >package.json
tar -xzf "$3"
node package/bin/npm-cli.js install --install-strategy=shallow --ignore-scripts --cache cache --no-audit --no-fund --no-update-notifier --registry "$4"
(cd "node_modules/$1" && find . -type f -exec sha256sum {} + >"$work/sums" && mv "$work/sums" .sha256sums)
mkdir -p "$(dirname "$2")"
rm -rf "$2.new"
cp -R "node_modules/$1" "$2.new"
rm -rf "$2/package.json" "$2"
mv "$2.new" "$2"
