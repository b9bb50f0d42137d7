- name: install gpg
  apt:
    name: gpg
    update_cache: true
    install_recommends: false

- name: verify the files of gpg
  package_files: {name: [gpg]}

- name: create the directory of the backup
  file: {path: "${backup_dir}", state: directory, owner: root, mode: '0700'}

- name: install the program that packs the backup
  copy: {src: cluster-archive, dest: "${backup_program}", mode: '0700'}
