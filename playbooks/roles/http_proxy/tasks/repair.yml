- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: http-proxy, cluster_unit_variables: CONFIGPROXY_|NODE_OPTIONS}

- name: restart a proxy that hangs
  answering_daemon:
    name: http-proxy
    request: [curl, -q, --noproxy, '*', "http://127.0.0.1:${http_proxy_api_port}/"]
