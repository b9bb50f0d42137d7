# Removes what tasks/main.yml sets up. curl stays: other programs may use it.
- name: check for the unit
  stat:
    path: ${http_proxy_unit_file}
  register: http_proxy_unit

- name: stop the proxy
  service:
    name: http-proxy
    state: stopped
    enabled: false
  when: http_proxy_unit.stat.exists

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
