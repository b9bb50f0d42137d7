examples: |
  - name: configuration from the template templates/nginx.conf.ftl
    template:
      src: nginx.conf.ftl
      dest: /etc/nginx/nginx.conf
      mode: "0644"
      validate: nginx -t -c %s
    notify: reload nginx
