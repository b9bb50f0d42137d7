# commit: 143612a
# drift: sed -i s/^ripd=no/ripd=yes/ /etc/frr/daemons
- hosts: all
  become: true
  vars:
    frr_use_upstream_repo_debian: false
    frr_version: "8.4"
  roles:
    - mrlesmithjr.ansible-frr
