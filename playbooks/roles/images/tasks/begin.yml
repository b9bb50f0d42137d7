- import_tasks: base.yml

# It only fills docker's cache on the host that builds, while other plays run. Hosts that join a cluster get a copy instead.
- name: begin the Jupyter image of a new cluster
  command: # noqa: command-instead-of-module -- only the cache is filled
    argv: [docker, build, --quiet, --force-rm, "-"]
    stdin: ${template("../templates/jupyter/Dockerfile.ftl")}
    unless: docker inspect --type image -- ${quote(jupyter_image)}
  async: 1800
  poll: 0
  changed_when: false
  failed_when: false
  register: images_job
  when:
    - "!ansible_check_mode && inventory_hostname == ansible_play_hosts?sort?first"
    - "!groups.docker?map(host -> ((hostvars[host].images_pulled.changed)!false) || ((hostvars[host].images_imported.changed)!false))?seq_contains(false)"
