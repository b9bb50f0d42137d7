- name: create the directory of the backups
  file:
    path: ${etcd_backup_dir}
    state: directory
    owner: root
    mode: '0700'

- name: back up the member and verify the backup
  script: etcd-archive save ${quote(etcd_unit)} ${quote(etcd_data_dir)} ${quote(etcd_backup_dir)}/latest.tar.gz
  changed_when: true
  register: etcd_saved
