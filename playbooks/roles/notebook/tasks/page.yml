- name: request the notebook through the proxy
  notebook_page:
    url: ${bool(http_proxy_tls)?then(notebook_url?replace("http://127.0.0.1:" + http_proxy_port, "https://127.0.0.1:" + http_proxy_port), notebook_url)}
    token_file: ${(bool(jupyter_authentication) && group_names?seq_contains("docker"))?then(cluster_token_file, "")}
    # Only a host of the group docker has the token.
    opens: ${inventory_hostname == (intersect(proxies, groups.docker![]) + proxies + [inventory_hostname])[0]}
    patience: ${notebook_patience}
    advice: |-
      ${advice[stack]}
      Settings in .jupyter and packages in .local can keep it from starting, or cause status 500. To rule that out, run on a host, with either name:
          notebook-files set-aside .local
  vars:
    proxies: ${intersect(ansible_play_hosts, groups.proxy![])}
    advice:
      swarm: "To see where it runs and why it does not answer, run on a manager: docker service ps --no-trunc jupyter"
      mesos: >-
        If it answers where it runs, the network between the hosts drops the containers' packets, as most clouds do: set calico_ipip: always.
        To see where it runs, run on the host of the group mesos_framework: journalctl -u mesos-scheduler -n 20

# The control machine may lack a way to that port, and so may the other hosts. One answer is enough.
- when: bool(http_proxy_public)
  block:
    - name: connect to the proxy from the control machine
      wait_for: {host: "${notebook_public_address}", port: "${http_proxy_port}", timeout: 3, connect_timeout: 3}
      delegate_to: localhost
      vars: {ansible_become: false}
      register: notebook_from_outside
      failed_when: false

    - name: request port ${http_proxy_port} from another host
      notebook_page:
        url: ${bool(http_proxy_tls)?then("https", "http")}://${ipwrap(cluster_addresses[inventory_hostname])}:${http_proxy_port}${cluster_notebook_path}
        opens: false
        patience: 10
        advice: >-
          It answers on ${inventory_hostname} itself, but neither for the control machine nor for ${notebook_asker}. Open port ${http_proxy_port};
          "iptables -S" on that host shows its rules. If the port is closed on purpose, set http_proxy_public: false.
      delegate_to: ${notebook_asker}
      ignore_unreachable: true
      when: "!notebook_from_outside.port??"
