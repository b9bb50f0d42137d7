# commit: c9b1c4a
# drift: sed -i s/42/43/ /etc/keepalived/keepalived.conf
# The installation fails on a kernel without /sys/module/ipv6.
# options: --skip-tags keepalived-install
- hosts: all
  become: true
  vars:
    # A skipped task would register it.
    _servicestart: {changed: false}
    keepalived_instances:
      internal: {interface: "{{ ansible_facts.default_ipv4.interface }}", state: BACKUP, virtual_router_id: 42, priority: 50, vips: [127.0.0.42/32]}
  pre_tasks:
    - apt: {name: keepalived}
  roles:
    - evrardjp.ansible-keepalived
