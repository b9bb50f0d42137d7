# For announce.yml. A request would start a stopped dockerd.
- name: find the notebook's container
  command:
    argv:
      - sh
      - -c
      - "! systemctl is-active --quiet docker.service || timeout 60 docker ps --quiet --filter 'name=^(mesos-|jupyter[.])' --filter \"volume=$0\""
      - ${bool(notebook_keep_files)?then(cluster_mounts.files, cluster_mounts.token).target}
  register: notebook_found
  changed_when: false
  failed_when: false
  check_mode: false

- name: note whether the notebook runs here
  set_fact: {notebook_runs_here: "${notebook_found.stdout?has_content}"}
