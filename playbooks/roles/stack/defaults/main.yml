# The stack that the hosts are about to get.
stack_wanted: ${stack}
