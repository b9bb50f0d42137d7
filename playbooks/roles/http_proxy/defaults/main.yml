http_proxy_packages: [nodejs, curl]
# For Debian 12's node.js.
http_proxy_npm_url: ${http_proxy_registry}npm/-/npm-10.8.2.tgz
http_proxy_npm_checksum: sha256:c8c61ba0fa0ab3b5120efd5ba97fdaf0e0b495eef647a97c4413919eda0a878b
http_proxy_npm: /usr/local/lib/npm.tgz
http_proxy_default_target: http://${jupyter_address}:${jupyter_port}
http_proxy_routes: {}
http_proxy_exclusive: true
http_proxy_tls_names: []
http_proxy_tls_days: 730
http_proxy_tls_renew_days: 90
http_proxy_env_file: /etc/http-proxy/token.env
http_proxy_unit_file: /etc/systemd/system/http-proxy.service
