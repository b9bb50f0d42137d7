examples: |
  - name: copy the website
    synchronize:
      src: site/
      dest: /srv/www/
      delete: true
