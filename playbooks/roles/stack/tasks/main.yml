# Each stack would end the other: a docker with a cluster store cannot be in a swarm.
- name: find the stack of the host
  shell: |
    if test -e /etc/docker/plumb-swarm; then
      echo swarm
    elif grep -qs '"cluster-store"' "$DAEMON_FILE" || test -e /etc/systemd/system/mesos-master.service ||
      test -e /etc/systemd/system/mesos-agent.service; then
      echo mesos
    fi
  environment:
    DAEMON_FILE: ${docker_daemon_file}
  register: stack_found
  changed_when: false
  check_mode: false

- name: refuse to replace the other stack
  preflight:
    problems:
      - >-
        <#if ((stack_found.stdout)!"") == stack_other>It runs the stack ${stack_other}, which the stack ${stack_wanted} would end. To keep
        it, set "stack: ${stack_other}". To replace it and lose its data, first run: plumb apply playbooks/teardown.yml -e teardown=yes</#if>
  when: groups.docker?filter(host -> ((hostvars[host].stack_found.stdout)!"") == stack_other)?has_content
  vars:
    stack_other: ${(stack_wanted == "swarm")?then("mesos", "swarm")}
