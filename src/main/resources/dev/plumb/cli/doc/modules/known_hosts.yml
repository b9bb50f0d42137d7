differences:
  - All keys of the same type and marker are replaced. Ansible replaces the first one, even that of a `@cert-authority`.
