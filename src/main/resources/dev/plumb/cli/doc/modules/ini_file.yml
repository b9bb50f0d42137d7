examples: |
  - name: a setting of PHP
    ini_file:
      path: /etc/php/8.2/fpm/php.ini
      section: PHP
      option: memory_limit
      value: 256M
