- name: require a host with all parts
  assert:
    that: intersect(backup_hosts, ansible_play_hosts_all)?has_content && bool(notebook_keep_files)
    fail_msg: >-
      The backup needs notebook_keep_files, and a host of the group docker that, in the stack mesos, is a member of etcd too. For etcd
      alone, use etcd-backup.yml.

# So that a host that is down is not the one that packs.
- name: connect to the hosts
  ping:

- name: compare the free space with the size of the backup
  command:
    argv: [bash, -s, room]
    stdin: ${file("cluster-archive")}
  environment: ${backup_environment}
  register: backup_room
  changed_when: false
  check_mode: false

# The size is an estimate, so the first host still tries if none seems to have room.
- name: choose the host that packs
  set_fact:
    backup_host: ${((able?filter(host -> !hostvars[host].backup_room.stdout?has_content) + able)?first)!""}
  vars:
    able: ${intersect(backup_hosts, ansible_play_hosts)}

- when: inventory_hostname == backup_host
  block:
    - import_tasks: prepare.yml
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
      register: backup_fetched

    # Afterwards, because fetch finds the path and creates its directory. A file system without modes is no failure.
    - name: make the backup private
      file:
        path: ${backup_fetched.dest}
        mode: '0600'
      delegate_to: localhost
      become: false
      vars: {ansible_become: false}
      failed_when: false
      when: backup_packed.changed && !ansible_check_mode

    - name: show what the backup contains
      debug:
        msg: |-
          ${backup_file} has ${backup_packed.stdout_lines?first}<#if stack == "mesos">, and etcd with ${etcd_saved.stdout}</#if>.<#list backup_packed.stdout_lines[1..] as line>
          ${line}</#list>

    - name: note that the backup is complete
      set_fact: {backup_made: true}

# For plumb status. A command, because the time is no state that an apply could keep.
- name: record the time of the backup
  command:
    argv:
      - sh
      - -c
      - mkdir -p /var/lib/plumb-cluster && printf '{"time":%s,"file":%s}\n' "$(date +%s)" "$0" >/var/lib/plumb-cluster/last-backup.json
      - ${to_json(backup_file)}
  changed_when: true
  when:
    - ansible_play_hosts?filter(host -> hostvars[host].backup_made??)?has_content
    - inventory_hostname == backup_host || !backup_room.stdout?has_content
