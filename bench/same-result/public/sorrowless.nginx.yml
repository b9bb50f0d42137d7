# commit: 3fdeb19
# drift: echo >>/etc/nginx/nginx.conf
- hosts: all
  become: true
  vars:
    nginx_sites: {shop: [listen 8080, server_name shop.test, root /var/www/html]}
    nginx_configs: {proxy: [proxy_set_header X-Real-IP $remote_addr]}
  roles:
    - sorrowless.ansible_nginx
