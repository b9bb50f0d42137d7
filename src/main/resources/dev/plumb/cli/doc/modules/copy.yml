returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  checksum, md5sum: The SHA-1 and MD5 digests of the content.
  backup_file: With backup, the path of the old content.
  src: The name of the source, or its path on the host.
differences:
  - In a directory that other users can write to, a replaced file keeps its access control list, extended attributes and SELinux label only if its owner stays the same.
  - "For a directory of the host, `mode` applies to its files if the task has `directory_mode` or the mode has no execute bit. Otherwise it applies to the top directory of the copy, as it always does in Ansible content."
  - SELinux contexts and attributes can be set for single files only. In Ansible content, a context for a directory fails only on a host with SELinux.
  - "`md5sum` is null for a file of 64 MiB or more."
  - "Copying a directory of the host into itself is refused, and so is `mode: preserve` for a `content`."
  - "With `remote_src`, a replaced file keeps its mode. Ansible gives it the mode of the source."
  - "With `force: false`, a dangling link at `dest` stays. Ansible replaces it if the source is on the host."
examples: |
  - name: copy a file from the directory files
    copy:
      src: motd
      dest: /etc/motd
      mode: "0644"

  - name: write a file, and check it first
    copy:
      content: "deploy ALL=(ALL) NOPASSWD: /usr/bin/systemctl restart app\n"
      dest: /etc/sudoers.d/deploy
      mode: "0440"
      validate: visudo -cf %s

  - name: a drop-in, with its directory
    copy:
      content: "[Journal]\nSystemMaxUse=1G\n"
      dest: /etc/systemd/journald.conf.d/size.conf
      parents: true
      mode: "0644"

  - name: settings as JSON
    copy:
      content: {log-driver: journald, live-restore: true}
      dest: /etc/docker/daemon.json
      mode: "0644"
