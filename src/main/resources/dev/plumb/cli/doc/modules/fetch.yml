returns:
  dest: The path of the copy.
  src, file: The path on the host.
  checksum, remote_checksum, md5sum, remote_md5sum: The SHA-1 and MD5 digests of the file.
examples: |
  - name: keep the configuration of each host
    fetch:
      src: /etc/app/app.conf
      dest: backups
