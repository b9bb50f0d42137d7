- hosts: all
  become: true
  vars:
    apache_listen_port: 8081
    apache_remove_default_vhost: true
    apache_vhosts:
      - {servername: one.example, serveralias: "www.one.example", documentroot: /srv/one}
      - servername: two.example
        documentroot: /srv/two
        extra_parameters: |
          RewriteEngine On
          RewriteRule ^/old/(.*)$ /new/$1 [R=301]
    apache_mods_enabled: [rewrite, ssl, headers]
    apache_mods_disabled: [status]
  roles:
    - geerlingguy.apache
