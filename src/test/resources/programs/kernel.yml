# What needs a kernel of the host's own: the lab's virtual machine. SELinux is permissive, because no file has a label.
- hosts: vm0
  tasks:
    - tags: prepare
      apt: {name: [lvm2, e2fsprogs, policycoreutils-python-utils], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      apt: {name: selinux-policy-default, install_recommends: false}
    - tags: prepare
      shell: |
        set -ex
        selinuxenabled || load_policy -i
        modprobe -a loop dm_mod
        truncate -s 100M /srv/volumes
        losetup /dev/loop0 /srv/volumes
    - tags: create
      block:
        - modprobe: {name: bonding, params: max_bonds=1 miimon=123, persistent: present}
        - seboolean: {name: httpd_can_network_connect, state: true, persistent: true}
        - seboolean: {name: httpd_enable_cgi, state: true}
        - lvg: {vg: lab, pvs: [/dev/loop0]}
        - lvol: {vg: lab, lv: web, size: 20m, shrink: false}
        - filesystem: {dev: /dev/lab/web, fstype: ext4}
        - lvol: {vg: lab, lv: web, size: 40m, resizefs: true}
        - lvol: {vg: lab, lv: web, snapshot: before, size: 8m}
    - tags: created
      shell: |
        set -ex
        grep 123 /sys/class/net/bond0/bonding/miimon
        grep bonding /etc/modules-load.d/bonding.conf
        getsebool httpd_enable_cgi | grep 'on$'
        grep httpd_can_network_connect=1 /var/lib/selinux/default/active/booleans.local
        dumpe2fs -h /dev/lab/before | grep '^Block count: *40960'
    - tags: remove
      block:
        - modprobe: {name: bonding, state: absent, persistent: absent}
        - seboolean: {name: httpd_can_network_connect, state: false, persistent: true}
        - lvol: {vg: lab, lv: web, state: absent, force: true}
        - lvg: {vg: lab, state: absent}
