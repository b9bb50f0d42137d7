# Logical volumes stay inactive: the kernel may have no device mapper.
- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [parted, lvm2, e2fsprogs], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /srv/disks
        cd /srv/disks
        truncate -s 100M table files volumes
        [ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
        free=$(losetup --find)
        [ -e "$free" ] || mknod "$free" b 7 "${'$'}{free#/dev/loop}"
        losetup "$free" volumes
        ln -s "$free" device
        echo 'global { activation = 0 }' >/etc/lvm/lvmlocal.conf
    - tags: create
      block:
        - parted: {device: /srv/disks/table, label: gpt, number: 1, state: present, unit: MiB, part_start: 1, part_end: 51, flags: [lvm]}
        - filesystem: {dev: /srv/disks/files, fstype: ext4}
        - lvg: {vg: lab, pvs: [/srv/disks/device]}
        - lvol: {vg: lab, lv: web, size: 20m, active: false, opts: -Zn}
    - tags: created
      shell: |
        set -ex
        parted -sm /srv/disks/table unit MiB print | grep '^1:.*:50.0MiB:.*lvm'
        blkid /srv/disks/files | grep ext4
        lvs lab/web | grep 20.00m
    - tags: remove
      block:
        - parted: {device: /srv/disks/table, number: 1, state: absent}
        - filesystem: {dev: /srv/disks/files, state: absent}
        - lvol: {vg: lab, lv: web, state: absent, force: true}
        - lvg: {vg: lab, state: absent}
    - tags: clean
      shell: |
        losetup --detach "$(readlink /srv/disks/device)"
        rm -r /srv/disks
