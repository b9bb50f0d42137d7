unsupported:
  mode=pull: Copy files from a host with fetch, or pack a directory with archive first.
  dirs, link_dest: "These need rsync: run it with command."
examples: |
  - name: copy the website
    synchronize:
      src: site/
      dest: /srv/www/
      delete: true
