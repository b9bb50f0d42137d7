- name: check the settings of HTTPS
  assert:
    that: http_proxy_tls_certificate?has_content == http_proxy_tls_key?has_content
    fail_msg: Set both http_proxy_tls_certificate and http_proxy_tls_key, or neither for a certificate of the cluster's CA.

- name: install openssl
  apt:
    name: openssl
    update_cache: true
    install_recommends: false

- name: install your certificate
  given_certificate:
    path: ${cluster_proxy_pem}
    certificate: ${file(http_proxy_tls_certificate)}
    key: ${file(http_proxy_tls_key)}
  when: http_proxy_tls_certificate?has_content && http_proxy_tls_key?has_content

- when: "!http_proxy_tls_certificate?has_content"
  block:
    - import_tasks: ../../cluster_secrets/tasks/directory.yml

    - name: store the secret of the proxies' CA
      cluster_secret: {path: "${cluster_secrets_dir}/proxy-ca-secret", hosts: "${groups.proxy}"}

    - name: issue the proxy's certificate
      issued_certificate:
        secret_file: ${cluster_secrets_dir}/proxy-ca-secret
        ca: ${cluster_proxy_ca}
        path: ${cluster_proxy_pem}
        names: ${unique([ansible_host!inventory_hostname, cluster_addresses[inventory_hostname], inventory_hostname, "localhost", "127.0.0.1"] + http_proxy_tls_names)}
        days: ${http_proxy_tls_days}
        renew_days: ${http_proxy_tls_renew_days}
