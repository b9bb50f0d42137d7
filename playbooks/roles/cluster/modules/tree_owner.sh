#!/bin/sh
# usage: DIRECTORY EXPRESSION...    Runs find up to its first match.
# -ignore_readdir_race does not cover a directory that a running job deletes.
[ -d "$1" ] && [ ! -h "$1" ] || exit 0
{ errors=$(LC_ALL=C find "$@" -quit 2>&1 >&3); } 3>&1 || ! printf '%s\n' "$errors" | grep -v ': No such file or directory$' >&2
