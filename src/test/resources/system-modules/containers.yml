- hosts: node0
  gather_facts: false
  tasks:
    - apt: {name: docker.io, install_recommends: false, update_cache: true}
    - shell: systemctl start docker; tar -C / -ch bin/sleep bin/echo $(ldd /bin/sleep | grep -o "/lib[^ ]*" | cut -c2-) | docker import - tiny:1; echo A=1 >/root/tiny.env
    - name: the second run changes nothing
      docker_container: &tiny
        name: tiny
        image: tiny:1
        command: /bin/sleep 600
        force_kill: true
        restart_policy: no
        ports: ["8100-8101:80-81", "8200-8210:82"]
        default_host_ip: 127.0.0.1
        exposed_ports: [9000-9001/udp]
        log_driver: json-file
        log_options: {max-size: 10m}
        etc_hosts: {db: 192.0.2.10}
        env: {B: "2"}
        env_file: /root/tiny.env
        tty: false
        auto_remove: true
        pids_limit: -1
        memory_swappiness: 10
        dns_search_domains: [example.com]
        healthcheck: {test: [CMD, /bin/echo, "it's"], interval: 1m30s}
        comparisons: {"*": strict}
      loop: [1, 2]
      register: made
    - assert: {that: ["!made.results[1].changed", "made.results[0].container.NetworkSettings.Ports['81/tcp'][0].HostPort == '8101'"]}
    - shell: echo A=2 >/root/tiny.env
    - name: a changed file replaces the container
      docker_container: *tiny
      register: replaced
      failed_when: "!replaced.changed"
    - docker_container: {name: tiny, command: /bin/sleep 1, comparisons: {command: ignore}, paused: "${item}"}
      loop: [true, false]
    - docker_container: {name: guest, image: "tiny:1", command: /bin/sleep 600, pid_mode: "container:tiny", force_kill: true, state: "${item}"}
      loop: [started, started, absent]
      register: guest
    - assert: {that: "!guest.results[1].changed"}
    - docker_container: {name: tiny, state: absent, force_kill: true}
    - name: the task names the daemon and the program
      docker_volume: {name: kept, docker_host: "unix://run/${item}.sock", docker_cli: /usr/bin/docker, state: absent}
      loop: [docker, no-such-daemon]
      register: daemons
      ignore_errors: true
    - assert: {that: ["!daemons.results[0].failed", "daemons.results[1].failed"]}
    - docker_container: {name: once, image: "tiny:1", command: /bin/echo done, detach: false, cleanup: true, network_mode: none}
      register: once
    - assert: {that: ["once.status == 0", "once.container.Output?trim == 'done'"]}
    - shell: docker rmi tiny:1 && rm /root/tiny.env
