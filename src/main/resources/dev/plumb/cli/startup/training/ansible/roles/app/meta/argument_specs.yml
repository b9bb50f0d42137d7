argument_specs:
  main:
    options:
      app_port: {type: int, required: true}
      app_users:
        type: list
        elements: dict
        options:
          name: {type: str}
          groups: {type: list, elements: str}
