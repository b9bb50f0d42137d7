# Sets "$state_home", the directory for what must outlast a task.
# Users of services, such as www-data, cannot write to their home directory.

shared_state=
# make_state DIRECTORY: creates it, at or below "$state_home".
make_state() (
  umask 077
  if [ "$shared_state" ]; then mkdir -p -- "$state_home" && own_state || exit; fi
  mkdir -p -- "$1"
)
own_state() {
  if [ -L "$state_home" ] || { [ -e "$state_home" ] && [ ! -O "$state_home" ]; }; then
    echo "plumb: $state_home is a link or belongs to another user; remove it" >&2
    return 1
  fi
}
state_home=/var/lib/plumb
if [ "$(id -u)" != 0 ]; then
  state_home=${XDG_STATE_HOME:-$HOME/.local/state}/plumb
  state_parent=$state_home
  while [ ! -e "$state_parent" ]; do state_parent=$(dirname -- "$state_parent") || exit 2; done
  if [ ! -w "$state_parent" ]; then
    state_home=/var/tmp/plumb-state.$(id -u) shared_state=yes
    own_state || exit 2
  fi
fi
