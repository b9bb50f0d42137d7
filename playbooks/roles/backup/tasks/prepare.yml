- name: require the name and the password of the backup
  assert:
    that: backup_file?starts_with("/") && backup_password?has_content
    fail_msg: >-
      Name the backup on the control machine and a file with its password, with absolute paths:
      -e backup_file=$PWD/cluster.gpg -e backup_password_file=$HOME/backup-password

- import_tasks: install.yml
