# commit: 661a689
# drift: a2dismod -q proxy_http
- hosts: all
  become: true
  vars:
    httpd_vhosts: [{name: shop, servername: shop.test, documentroot: /var/www/html/shop}]
  roles:
    - buluma.ansible-role-httpd
