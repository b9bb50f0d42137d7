# The package starts its unit during installation. The condition makes that start do nothing until etcd_member has written
# the settings, so that no member ever runs with default settings or creates a data directory of another cluster.
- name: create the drop-in directory of the etcd unit
  file:
    path: /etc/systemd/system/etcd.service.d
    state: directory
    mode: '0755'

- name: prevent etcd from starting unconfigured
  copy:
    dest: /etc/systemd/system/etcd.service.d/plumb.conf
    content: |
      # Written by plumb.
      [Unit]
      ConditionPathExists=/etc/etcd/etcd.env
    mode: '0644'

- name: install the etcd packages
  apt:
    name: ${etcd_packages}
    update_cache: true
    install_recommends: false

# The package restarts its unit.
- name: verify the files of etcd
  package_files: {name: "${etcd_packages}"}
  throttle: 1
  register: etcd_reinstalled

- import_tasks: ../../cluster/tasks/announce_restart.yml
  vars:
    restarted: etcd
    causes:
      - ${(etcd_reinstalled.changed)!false}

# apt does not check them again after the installation.
- name: set mode and owner of the etcd binaries
  file:
    path: ${item.path}
    mode: ${item.mode}
    owner: root
    group: root
  loop:
    - {path: /usr/bin/etcd, mode: '0755'}
    - {path: /usr/bin/etcdctl, mode: '0755'}

- import_tasks: certificates.yml
  when: bool(etcd_tls)
