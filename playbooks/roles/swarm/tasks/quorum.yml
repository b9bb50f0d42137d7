# Asks the existing nodes before new hosts get docker, so that a swarm without a quorum is refused before anything is installed.
- import_tasks: look.yml

- when:
    - ((swarm_look.stdout)!"") == "node" && !swarm_recover_from?has_content
    - groups.docker?filter(host -> ((hostvars[host].swarm_look.stdout)!"") != "node")?has_content
  block:
    - name: run dockerd on the nodes
      service:
        name: docker
        state: started

    # A leader answers for some seconds after it has lost its majority.
    - name: wait until a leader notices that the other managers are wiped
      shell: |
        all=0 wiped=0
        for manager in $(docker info --format '{{range .Swarm.RemoteManagers}}{{.Addr}} {{end}}'); do
          all=$((all + 1))
          case " $NEW_HOSTS " in *" ${r"${manager%:*}"} "*) wiped=$((wiped + 1)) ;; esac
        done
        [ $wiped -gt 0 ] && [ $((2 * wiped)) -ge $all ] || exit 0
        for _ in $(seq 120); do
          docker node ls >/dev/null 2>&1 || exit 0
          sleep 1
        done
      environment:
        NEW_HOSTS: >-
          ${groups.docker?filter(host -> ((hostvars[host].swarm_look.stdout)!"unreachable") == "")
          ?map(host -> hostvars[host].swarm_address!hostvars[host].cluster_address!hostvars[host].ansible_host)?join(" ")}
      changed_when: false
      check_mode: false

    # Without a role: the new hosts may be the managers that take over.
    - name: require the quorum of the managers
      docker_swarm:
        advertise_addr: ${swarm_address}
        members: ${groups.docker}
      # The new hosts skip this task, but must stop too.
      any_errors_fatal: true
