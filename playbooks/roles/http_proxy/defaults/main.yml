# Defaults for the HTTP proxy. Override them in inventory/group_vars/proxy.yml or with -e.

http_proxy_packages: [nodejs, curl]
# configurable-http-proxy, from npm. Set http_proxy_registry to use another registry. This version supports Debian 12's node.js 18, and
# files/package-lock.json fixes the versions and digests of its dependencies; another version gets the latest ones.
http_proxy_version: 5.1.0
http_proxy_registry: https://registry.npmjs.org/
# The npm that installs it, for Debian 12's node.js.
http_proxy_npm_url: ${http_proxy_registry}npm/-/npm-10.8.2.tgz
http_proxy_npm_checksum: sha256:c8c61ba0fa0ab3b5120efd5ba97fdaf0e0b495eef647a97c4413919eda0a878b
http_proxy_npm: /usr/local/lib/npm.tgz

http_proxy_port: 8888
# The target of all requests: the notebook.
http_proxy_default_target: http://${jupyter_address}:${jupyter_port}
# More routes by path prefix: {/docs: "http://192.0.2.101:80"}.
http_proxy_routes: {}
# Whether to remove routes that are not declared.
http_proxy_exclusive: false

# The port of the proxy's API, which listens on 127.0.0.1 only.
http_proxy_api_port: 8001
# The token of the API; generated when empty.
http_proxy_token: ''

http_proxy_env_file: /etc/http-proxy/token.env
http_proxy_unit_file: /etc/systemd/system/http-proxy.service
