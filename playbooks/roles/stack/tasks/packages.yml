- import_role: {name: zookeeper, tasks_from: defaults}
- import_role: {name: http_proxy, tasks_from: defaults}

# Other packages in the roles' variables may start a daemon, which their role has to prepare for.
- name: install the packages without a daemon
  apt:
    name: ${flatten(stack_packages?filter(part -> part.if)?map(part -> part.names))}
    update_cache: true
    install_recommends: false
  when: stack_packages?filter(part -> part.if && part.names?has_content)?has_content
  vars:
    stack_packages:
      # Only to copy the images faster.
      - if: ${groups.docker?size gt 1}
        names: [zstd]
      - if: ${bool(notebook_keep_files)}
        names: ${["rsync", "socat"] + (backup_schedule?has_content && etcd_member_hosts?seq_contains(inventory_hostname))?then(["gpg"], [])}
      - if: ${group_names?seq_contains("zookeeper")}
        names: ${intersect(flatten([zookeeper_packages]), ["libzookeeper-java", "default-jre-headless"])}
      - if: ${bool(mesos_authentication) && intersect(group_names, ["mesos_master", "mesos_agent"])?has_content}
        names: [libsasl2-modules]
      - if: ${int(container_log_megabytes) > 0 && group_names?seq_contains("mesos_agent")}
        names: [logrotate]
      - if: ${group_names?seq_contains("proxy")}
        names: ${intersect(flatten([http_proxy_packages]), ["nodejs"])}
