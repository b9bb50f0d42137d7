returns:
  name: The host name.
  ansible_facts: The new `ansible_hostname` and `ansible_nodename`.
