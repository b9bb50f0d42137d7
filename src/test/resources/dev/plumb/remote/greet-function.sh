# title: not the title of the whole
# shellcheck shell=sh
greet() { echo "$1"; }
