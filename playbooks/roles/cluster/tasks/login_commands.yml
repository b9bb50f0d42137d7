- when: bool(cluster_login_commands)
  block:
    - name: create the directory of root's commands
      file: {path: "${cluster_login_directory}", state: directory, mode: '0755'}

    - name: give root's commands the address of etcd
      template: {src: "login/${item}.ftl", dest: "${cluster_login_directory}/${item}", mode: '0755'}
      loop: >-
        ${(((cluster_own_members?first)!"") == inventory_hostname)?then(["etcdctl"], [])
        + (network_provider == "calico" && group_names?seq_contains("docker"))?then(["calicoctl"], [])}
      vars:
        # Several members can share a machine, which has one such command.
        cluster_own_members: ${etcd_member_hosts?filter(host -> cluster_addresses[host] == cluster_addresses[inventory_hostname])}

    - name: put these commands on root's path
      copy:
        dest: ${cluster_login_profile}
        content: |
          # Written by plumb. Only root can read the keys for etcd.
          [ "$(id -u)" != 0 ] || PATH=${cluster_login_directory}:$PATH
        mode: '0644'

- import_tasks: login_commands_absent.yml
  when: "!bool(cluster_login_commands)"
