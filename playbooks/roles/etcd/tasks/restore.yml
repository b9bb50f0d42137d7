# The first member gets the data of the backup, and the others join it. After an interruption, run it again.

- name: require the name of the backup
  assert:
    that: (etcd_backup_file!"")?starts_with("/")
    fail_msg: >-
      Name the backup on the control machine, with an absolute path: -e etcd_backup_file=$PWD/etcd.tar.gz

- name: require -e etcd_restore=yes
  assert:
    that: (etcd_restore!"no")?string == "yes"
    fail_msg: >-
      This replaces all keys of etcd with those of the backup, and restarts docker. The current data is moved aside on each host.
      To confirm, pass: -e etcd_restore=yes

- name: require all hosts of etcd
  assert:
    that: groups.etcd?filter(host -> !ansible_play_hosts?seq_contains(host))?size == 0
    fail_msg: >-
      A member that is left out would continue with the current data. Run without --limit, and remove hosts that are permanently
      lost from the inventory.

- name: upload the backup
  when: inventory_hostname == etcd_member_hosts?first
  block:
    - name: create the directory of the backups
      file:
        path: ${etcd_backup_dir}
        state: directory
        owner: root
        mode: '0700'

    - name: copy the backup
      copy:
        src: ${etcd_backup_file}
        dest: ${etcd_backup_dir}/restore.tar.gz
        mode: '0600'

# For new hosts: the verification runs etcd.
- import_tasks: install.yml

- name: verify the backup
  script: etcd-archive unpack ${quote(etcd_backup_dir)}/restore.tar.gz ${quote(etcd_backup_dir)}/restore
  changed_when: true
  register: etcd_unpacked
  when: inventory_hostname == etcd_member_hosts?first

- name: stop the members
  service:
    name: ${etcd_unit}
    state: stopped

# The others first: as long as one host has data, no apply bootstraps an empty cluster.
- name: move the data of the other members aside
  script:
    cmd: etcd-archive replace ${quote(etcd_data_dir)}
    removes: ${etcd_data_dir}/member
  when: inventory_hostname != etcd_member_hosts?first

- name: replace the data of the first member
  script: etcd-archive replace ${quote(etcd_data_dir)} ${quote(etcd_backup_dir)}/restore
  changed_when: true
  when: inventory_hostname == etcd_member_hosts?first

- import_tasks: members.yml
  vars:
    etcd_recover_from: ${(hostvars[etcd_member_hosts?first].etcd_name)!etcd_member_hosts?first}
    etcd_accept_data_loss: true

- name: show what was restored
  debug:
    msg: Restored ${etcd_unpacked.stdout}.
  when: inventory_hostname == etcd_member_hosts?first
