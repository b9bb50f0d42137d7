# In place of:
#     configurable-http-proxy --default-target http://ADDRESS:8888 --port 8888

- name: check the token
  assert:
    that: http_proxy_token == "" || http_proxy_token?length >= 16
    fail_msg: >-
      The proxy's API needs a token of at least 16 characters, so that nobody else on the host can redirect requests. Remove
      http_proxy_token, and plumb generates one.

- import_tasks: install.yml

- name: create the token's directory
  file:
    path: /etc/http-proxy
    state: directory
    mode: '0700'
    owner: root
    group: root

- name: generate the token
  cluster_secret:
    path: /etc/http-proxy/token
  register: http_proxy_generated
  when: http_proxy_token == ""

# systemd reads it as root; the proxy runs as an unprivileged user.
- name: write the token
  copy:
    dest: ${http_proxy_env_file}
    content: |
      CONFIGPROXY_AUTH_TOKEN=${http_proxy_token?has_content?then(http_proxy_token, http_proxy_generated.secret)}
    mode: '0600'
    owner: root
    group: root
  no_log: true

- import_tasks: tls.yml
  when: bool(http_proxy_tls)

- name: write the unit
  template:
    src: http-proxy.service.ftl
    dest: ${http_proxy_unit_file}
    mode: '0644'

- import_tasks: repair.yml

# The proxy keeps running if it cannot listen, so both ports must answer.
- name: run the proxy
  rolling_service:
    name: http-proxy
    restart_when_newer: >-
      ${[http_proxy_unit_file, http_proxy_env_file, "/usr/local/lib/node_modules/configurable-http-proxy/package.json"]
      + bool(http_proxy_tls)?then([cluster_proxy_pem], [])}
    serves: ${["curl", "-q", "--fail-early"] + request + [api, "--next", "--fail", "--insecure"] + request + [health]}
  vars:
    request: [--silent, --noproxy, '*', --max-time, '20', --output, /dev/null]
    api: http://127.0.0.1:${http_proxy_api_port}/
    health: ${bool(http_proxy_tls)?then("https", "http")}://127.0.0.1:${http_proxy_port}/_chp_healthz

- import_tasks: repair_relay.yml

- name: declare the routes
  http_proxy:
    api: http://127.0.0.1:${http_proxy_api_port}
    token: ${http_proxy_token?has_content?then(http_proxy_token, http_proxy_generated.secret)}
    default_target: ${http_proxy_default_target}
    routes: ${http_proxy_routes}
    exclusive: ${http_proxy_exclusive}
    unit: http-proxy
