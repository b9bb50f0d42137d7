returns:
  ansible_facts.packages: A list for each name, with `name`, `version`, `release`, `arch` and `source`.
