examples: |
  - name: unpack an archive that is beside the playbook
    unarchive:
      src: app-1.4.2.tar.gz
      dest: /srv/app
      creates: /srv/app/bin/app
