- hosts: all
  become: true
  vars:
    php_enable_webserver: false
    php_enable_php_fpm: true
    php_memory_limit: 64M
    php_date_timezone: Europe/Vienna
    php_disable_functions: [exec, system]
  roles:
    - geerlingguy.php
