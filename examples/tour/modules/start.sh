#!/bin/sh
# usage: PID_FILE PROGRAM DIRECTORY PORT
setsid "$2" -J-Xmx32m -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -J-XX:-UsePerfData \
  --bind-address 127.0.0.1 --directory "$3" --port "$4" </dev/null >"$1.log" 2>&1 &
echo $! >"$1"
until grep -qsF -- "$3" "/proc/$!/cmdline"; do
  kill -0 $! || exit 1
  sleep 0.1
done
