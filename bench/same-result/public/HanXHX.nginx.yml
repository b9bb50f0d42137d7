# commit: 6891b29
# drift: rm /etc/nginx/sites-enabled/shop.test
# plumb: --ansible-plugins
# random: etc/nginx/ssl/dhparam\.pem
- hosts: all
  become: true
  vars:
    nginx_apt_package: nginx-light
    nginx_resolver_hosts: [127.0.0.1]
    nginx_dh_length: 512
    # With an empty list, the role fails in ansible-core 2.20.
    nginx_load_modules: [modules/ngx_http_echo_module.so]
    nginx_sites: [{name: shop.test, template: _base}]
  pre_tasks:
    - apt: {name: nginx-light}
    - file: {path: /etc/nginx/modules-enabled/50-mod-http-echo.conf, state: absent}
  roles:
    - HanXHX.ansible-nginx
