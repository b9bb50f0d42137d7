returns:
  ansible_stats: The arguments `data`, `per_host` and `aggregate`.
