- import_tasks: directory.yml

# Readable, because the notebook's user reads it through a mount. On the host, the directory keeps others out.
- name: store the notebook's token
  cluster_secret:
    path: /etc/plumb-cluster/jupyter-token
    value: ${jupyter_token}
    hosts: ${groups.docker}
    readable: true

# A container keeps the file that it mounted at its start. Mesos or the swarm starts another one.
- name: end notebooks that have an old token
  shell:
    cmd: docker rm --force $(${outdated})
    onlyif: systemctl is-active --quiet docker.service && test -n "$(${outdated})"
  vars:
    outdated: >-
      for id in $(timeout 20 docker ps --quiet --filter volume=/run/secrets/jupyter-token); do
      cmp -s /etc/plumb-cluster/jupyter-token "/proc/$(docker inspect --format '{{.State.Pid}}' "$id")/root/run/secrets/jupyter-token";
      [ $? != 1 ] || echo "$id"; done
