returns:
  dest: The path of the copy.
  src, file: The path on the host.
  checksum, remote_checksum, md5sum, remote_md5sum: The SHA-1 and MD5 digests of the file.
differences:
  - Digests are compared, so a check is exact.
  - A symbolic link at the destination is replaced.
examples: |
  - name: keep the configuration of each host
    fetch:
      src: /etc/app/app.conf
      dest: backups
