# Defaults for the HTTP proxy. Override them in the inventory or with -e.

http_proxy_packages: [nodejs, curl]
# The npm that installs it, for Debian 12's node.js.
http_proxy_npm_url: ${http_proxy_registry}npm/-/npm-10.8.2.tgz
http_proxy_npm_checksum: sha256:c8c61ba0fa0ab3b5120efd5ba97fdaf0e0b495eef647a97c4413919eda0a878b
http_proxy_npm: /usr/local/lib/npm.tgz

# The target of all requests: the notebook.
http_proxy_default_target: http://${jupyter_address}:${jupyter_port}
# More routes by path prefix: {/docs: "http://192.0.2.101:80"}.
http_proxy_routes: {}
# Whether to remove routes that are not declared, as in a new project. Each run warns of them unless the inventory sets this.
http_proxy_exclusive: false

# With http_proxy_tls and the cluster's CA: more names and addresses at which browsers reach this host.
http_proxy_tls_names: []
# How many days a new certificate is valid, and how many days before its end an apply renews it.
http_proxy_tls_days: 730
http_proxy_tls_renew_days: 90

http_proxy_env_file: /etc/http-proxy/token.env
http_proxy_unit_file: /etc/systemd/system/http-proxy.service
