- hosts: all
  become: true
  vars:
    haproxy_frontend_port: 8082
    haproxy_backend_servers:
      - {name: app1, address: "192.0.2.1:80"}
      - {name: app2, address: "192.0.2.2:80"}
    haproxy_global_vars: ["ssl-default-bind-options no-sslv3"]
  roles:
    - geerlingguy.haproxy
