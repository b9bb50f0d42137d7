- name: require the name and the password of the backup
  assert:
    that: backup_file?starts_with("/") && backup_password?has_content
    fail_msg: >-
      Name the backup on the control machine and a file with its password, with absolute paths:
      -e backup_file=$PWD/cluster.gpg -e backup_password_file=$HOME/backup-password

- name: install gpg
  apt:
    name: gpg
    update_cache: true
    install_recommends: false

- name: create the directory of the backup
  file: {path: "${backup_dir}", state: directory, owner: root, mode: '0700'}

- name: install the program that packs the backup
  copy: {src: cluster-archive, dest: "${backup_program}", mode: '0700'}
