returns:
  ansible_facts.getent_DATABASE: The other fields of each entry, by its first one; a list of such lists if several entries have it.
