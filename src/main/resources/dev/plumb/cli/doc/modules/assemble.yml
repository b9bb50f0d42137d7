returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  checksum: The SHA-1 digest of the content.
  backup_file: With backup, the path of the old content.
differences:
  - If `dest` is in `src`, it is no fragment.
  - With `remote_src`, a symbolic link at `dest` is followed. Ansible content gets a warning where that matters.
examples: |
  - name: one file from a directory of fragments
    assemble:
      src: /etc/haproxy/conf.d
      dest: /etc/haproxy/haproxy.cfg
      mode: "0644"
      validate: haproxy -c -f %s
