# commit: 987c2c4
# drift: echo >>/etc/logrotate.d/nginx
# skipped by ansible_check_mode: (Handler) Start/reload NGINX
- hosts: all
  become: true
  vars:
    nginx_install_from: os_repository
    nginx_logrotate_conf_enable: true
    nginx_service_modify: true
    nginx_service_timeout: 95
  roles:
    - nginxinc.ansible-role-nginx
