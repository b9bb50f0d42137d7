# npm as one file from its registry: the distribution's package pulls in 400 others. The first change: if the download fails,
# nothing has been stopped yet.
- name: download npm
  get_url:
    url: ${http_proxy_npm_url}
    checksum: ${http_proxy_npm_checksum}
    dest: ${http_proxy_npm}
    mode: '0644'
    owner: root
    group: root

- name: install the packages
  apt:
    name: ${http_proxy_packages}
    update_cache: true
    install_recommends: false

- name: verify the files of node.js
  package_files: {name: "${http_proxy_packages}"}

- name: install configurable-http-proxy
  locked_npm_package:
    name: configurable-http-proxy
    version: ${http_proxy_version}
    lock: ${file("package-lock.json")}
    npm: ${http_proxy_npm}
    registry: ${http_proxy_registry}

- name: link the proxy's program
  file:
    path: /usr/local/bin/configurable-http-proxy
    src: ../lib/node_modules/configurable-http-proxy/bin/configurable-http-proxy
    state: link
    force: true
