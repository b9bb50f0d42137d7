# title: validators in a view of the host
# Arguments: the time limit in seconds, the script that mounts the view, and the one that runs in it.
# The namespaces end with their first process, and with them each mount and process of the view.
export PLUMB_TASK_PATH="$PATH"
PATH=$PATH:/usr/sbin:/usr/bin:/sbin:/bin
[ "$(id -u)" = 0 ] || { echo 'it needs root, and no task runs as root' >&2; exit 1; }
exec timeout -s KILL "$1" unshare --mount --propagation private --pid --ipc --uts --fork --kill-child /bin/sh -c "$2" sh "$3"
