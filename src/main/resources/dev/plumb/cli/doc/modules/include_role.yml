examples: |
  - include_role:
      name: ${item}
    loop: [common, web]
