# commit: da5913d
# drift: touch /etc/nginx/conf.d/extra.conf
- hosts: all
  become: true
  vars:
    nginx_keep_only_specified: true
    nginx_sites: {shop: [listen 8080, server_name shop.test]}
    nginx_configs: {proxy: [proxy_buffering off]}
  roles:
    - jdauphant.ansible-role-nginx
