#!/bin/sh
# usage: PID_FILE DIRECTORY
# Process ids are used again, so the process must also serve that directory.
[ -s "$1" ] && grep -qsF -- "$2" "/proc/$(cat "$1")/cmdline" || exit 1
