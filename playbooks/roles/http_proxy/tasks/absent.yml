# Removes what tasks/main.yml sets up. curl stays: other programs may use it.
- name: stop the proxy
  service: {name: http-proxy, state: stopped, enabled: false, must_exist: false}

- name: remove the files
  file:
    path: ${item}
    state: absent
  loop:
    - ${http_proxy_unit_file}
    - ${http_proxy_env_file}
    - /etc/http-proxy
    - /usr/local/bin/configurable-http-proxy
    - /usr/local/lib/node_modules/configurable-http-proxy
    - ${http_proxy_npm}

- name: remove the packages
  apt:
    name: ${http_proxy_packages?filter(package -> package != "curl")}
    state: absent
    purge: true
    autoremove: ${teardown_autoremove}
