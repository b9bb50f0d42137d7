# shellcheck shell=bash
# Lets the parts of a suite share one bring-up; after accept.sh. The suite defines the function `bring_up_stack`, and lists in
# `on_new_hosts` the parts that reset the hosts themselves. Every other part finds the stack running, also if it is named alone.
# shellcheck disable=SC2154,SC2034 # accept.sh and the suite share the variables

# unknown: as the last user left them; up: they run the stack; spent: only a reset makes them usable.
hosts_state=unknown
failures_before_part=0

before_part() {
  if part_has_failed; then
    # An apply would not remove all that a failed part can leave, such as a suspended process or a route.
    echo "# the last part has failed, so $1 starts from new hosts"
    hosts_state=spent
    failures_before_part=$failures
  fi
  cd "$here/.." || exit 1
  if [[ " ${on_new_hosts[*]} " == *" $1 "* ]]; then
    forget_stack
  elif [[ $hosts_state != up ]]; then
    local began=$SECONDS
    [[ $hosts_state == unknown ]] || { forget_stack && reset_lab; }
    bring_up_stack
    echo "# the bring-up for $1 took $((SECONDS - began)) s"
    ! part_has_failed || { echo "# it has failed, so $1 and the parts after it have not run" && exit 1; }
    leaves_stack_up
  fi
}

part_has_failed() {
  ((failures > failures_before_part))
}

leaves_stack_up() {
  hosts_state=up
}

leaves_hosts_spent() {
  hosts_state=spent
}

# Saved work, projects and edited inventories belong to the former hosts.
forget_stack() {
  find "${dir:?}" -mindepth 1 -delete
  inventory=$inventory_file
  leaves_hosts_spent
}
