#!/bin/bash
# usage: MARKING_TARGET
# Prints "ID KIND DETAIL". A container that ends meanwhile is the subject of the request for the page.

# The same text runs in the container, without an argument. Imports the kernel as its start would. A real start would write into the home directory.
if [ $# = 0 ]; then
  [ -z "$JUPYTER_RUNTIME_DIR" ] || { [ -w /tmp ] && [ -w "$JUPYTER_RUNTIME_DIR" ]; } || { echo directories; exit; }
  python=python3 own=$HOME/.local/share/jupyter/kernels/python3/kernel.json
  command -v python3 >/dev/null || exit 0
  [ ! -e "$own" ] || python=$(python3 -I -c 'import json, sys; print(json.load(sys.stdin)["argv"][0])' <"$own" 2>&1) ||
    { echo "kernel $own is invalid"; exit; }
  case $python in python) python=python3 ;; esac
  command -v "$python" >/dev/null || { echo "kernel $own names the missing program $python"; exit; }
  case $(basename "$python") in python*) ;; *) exit 0 ;; esac
  # shellcheck disable=SC2046 # The path may be missing.
  shown=$("$python" -B -m ipykernel_launcher --version 2>&1) ||
    echo kernel $(echo "$shown" | grep -o "$HOME/[^\")]*" | tail -n 1) "$(echo "$shown" | tail -n 1)"
  exit 0
fi

systemctl is-active --quiet docker.service || exit 0
running() { timeout 60 docker ps --filter "volume=$1" --filter 'name=^(mesos-|jupyter[.])' --filter status=running --quiet; }
found=$(running "$1") || exit
for id in $found; do
  shown=$(timeout 120 docker exec "$id" sh -c "$BASH_EXECUTION_STRING" 2>&1) || { running "$1" | grep -q "$id" || continue; shown="container ${shown:-no answer within two minutes}"; }
  [ -z "$shown" ] || { echo "$id $shown" | head -n 1; break; }
done
