- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: http-proxy}

# A proxy whose port was taken at its start keeps running, with only the port of its API.
- name: restart a proxy that hangs
  answering_daemon:
    name: http-proxy
    request:
      - sh
      - -c
      - |
        curl -q --noproxy '*' "$0"
        pid=$(systemctl show --property=MainPID --value http-proxy)
        while [ "$(ss -Hltnp | grep -c "pid=$pid,")" = 1 ]; do sleep 1; done
      - http://127.0.0.1:${http_proxy_api_port}/
