# commit: a1362c6
# drift: echo >>/etc/squid/squid.conf
# The role starts squid by hand in a container.
# options: -e {\"is_container\":false}
- hosts: all
  become: true
  vars:
    # These download lists.
    squid_filter_ads: false
    squid_urlfiltering_enable: false
    squid_calamaris_enable: false
    squid_sarg_enable: false
  roles:
    - juju4.ansible-squid
