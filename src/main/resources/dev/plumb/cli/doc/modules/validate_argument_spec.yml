returns:
  validate_args_context: In Ansible content, the argument of that name.
  argument_errors, argument_spec_data: In Ansible content, the errors and the specification, if the validation fails.
