# Sets d to the directory for the state of this user. Root owns /, which saves it a process.
# Users of services, such as www-data, cannot write to their home. Anybody can take their name in /var/tmp first.
d=/var/lib/plumb
[ -O / ] || { _user=$(id -u); [ "$_user" = 0 ]; } || {
  d=${XDG_STATE_HOME:-$HOME/.local/state}/plumb _spare=/var/tmp/plumb-state.$_user
  _parent=$d
  while [ ! -e "$_parent" ] && [ "$_parent" != "${_parent%/*}" ]; do _parent=${_parent%/*}; done
  [ -O "$d" ] || [ -w "${_parent:-/}" ] || [ -h "$_spare" ] || { [ -e "$_spare" ] && [ ! -O "$_spare" ]; } || d=$_spare
}
# The host of a training run is the control machine, whose own state must stay as it is.
d=${PLUMB_TRAINING_RECORD:-$d}
