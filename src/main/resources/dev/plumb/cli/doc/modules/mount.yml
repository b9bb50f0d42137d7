examples: |
  - name: mount a disk now and at every boot
    mount:
      path: /srv/data
      src: /dev/vdb1
      fstype: ext4
      state: mounted
