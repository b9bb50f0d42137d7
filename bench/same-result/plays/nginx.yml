- hosts: all
  become: true
  vars:
    nginx_worker_processes: "2"
    nginx_remove_default_vhost: true
    nginx_vhosts:
      - listen: "8080 default_server"
        server_name: "one.example"
        root: /srv/one
        extra_parameters: |
          location /status {
            return 200 "$host\n";
          }
      - server_name: "two.example"
        server_name_redirect: "www.two.example"
        filename: two.conf
        error_page: "404 /404.html"
    nginx_upstreams:
      - name: backend
        strategy: least_conn
        keepalive: 4
        servers: ["127.0.0.1:9001 weight=2", "127.0.0.1:9002"]
  roles:
    - geerlingguy.nginx
