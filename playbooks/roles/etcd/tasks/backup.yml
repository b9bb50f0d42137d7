- name: require the name of the backup
  assert:
    that: (etcd_backup_file!"")?starts_with("/")
    fail_msg: >-
      Name the file on the control machine that receives the backup, with an absolute path: -e etcd_backup_file=$PWD/etcd.tar.gz

- import_tasks: save.yml

# fetch keeps the mode of a file that exists.
- name: make the backup private
  file:
    path: ${etcd_backup_file}
    state: touch
    mode: '0600'
    access_time: preserve
    modification_time: preserve
  delegate_to: localhost
  become: false
  vars: {ansible_become: false}

- name: fetch the backup
  fetch:
    src: ${etcd_backup_dir}/latest.tar.gz
    dest: ${etcd_backup_file}
    flat: true
  when: etcd_saved.changed

- name: show what the backup contains
  debug:
    msg: ${etcd_backup_file} has ${etcd_saved.stdout}.
