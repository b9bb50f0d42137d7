returns:
  name: The host name.
  ansible_facts: The new `ansible_hostname` and `ansible_nodename`. A change also updates the facts `hostname`, `nodename`, `fqdn` and `domain`, in a check too.
