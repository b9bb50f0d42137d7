returns:
  ansible_facts: The facts, each with the prefix `ansible_`. `plumb facts HOST` lists them.
differences:
  - Facts are gathered when the first one is used, so no play needs this task.
  - An interface has a variable such as `ansible_eth0` if its name is a word with a number, or another usual one. A variable of the project with an unusual name, such as `ansible_lan`, takes precedence. Each interface is in `ansible_facts`.
  - The interfaces of containers (`veth*`, `cali*`) and the `features` of interfaces are left out.
  - "`virtualization_type` is the name that systemd-detect-virt prints. In a play of Ansible content it is Ansible's name for that technology, but never a product such as `openstack` or `oVirt`. `lsb` comes from /etc/os-release."
  - Facts of the firmware come from /sys; without these files they are `NA`. `python.has_sslcontext` and `date_time.tz_dst` do not exist.
