stack_wanted: ${stack}
