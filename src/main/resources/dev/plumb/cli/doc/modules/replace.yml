examples: |
  - name: another port in all configuration files
    replace:
      path: /etc/apache2/ports.conf
      regexp: ^Listen 80$
      replace: Listen 8080
