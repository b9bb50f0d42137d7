returns:
  ansible_facts.services: "`name`, `state`, `status` and `source` of each service."
