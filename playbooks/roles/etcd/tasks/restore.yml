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

- import_tasks: replace_data.yml
