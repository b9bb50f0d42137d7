- name: require a host with all parts
  assert:
    that: intersect(backup_hosts, ansible_play_hosts_all)?has_content && bool(notebook_keep_files)
    fail_msg: >-
      The backup needs notebook_keep_files, and a host of the group docker that, in the stack mesos, is a member of etcd too. For etcd
      alone, use etcd-backup.yml.

- when: inventory_hostname == intersect(backup_hosts, ansible_play_hosts_all)?first
  block:
    - import_tasks: prepare.yml
    - import_role: {name: notebook, tasks_from: copies}
    - import_role: {name: etcd, tasks_from: save}
      when: stack == "mesos"

    - name: pack, encrypt and verify the backup
      command:
        argv: ["${backup_program}", pack]
        stdin: ${backup_password}
      environment: ${backup_environment}
      changed_when: true
      register: backup_packed

    - name: fetch the backup
      fetch:
        src: ${backup_dir}/latest.gpg
        dest: ${backup_file}
        flat: true
      when: backup_packed.changed

    - name: show what the backup contains
      debug:
        msg: ${backup_file} has ${backup_packed.stdout}<#if stack == "mesos">, and etcd with ${etcd_saved.stdout}</#if>.
