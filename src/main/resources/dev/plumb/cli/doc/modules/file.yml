examples: |
  - name: a directory for uploads
    file:
      path: /srv/uploads
      state: directory
      owner: www-data
      group: www-data
      mode: "0750"

  - name: a link to the current release
    file:
      path: /srv/app/current
      src: /srv/app/releases/42
      state: link

  - name: remove a file
    file:
      path: /etc/nginx/sites-enabled/default
      state: absent
