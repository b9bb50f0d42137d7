returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  msg: The number of replacements.
  rc: Always 0.
  backup_file: With backup, the path of the old content.
differences:
  - A byte order mark stays at the beginning of the file, and is no part of the first line. A `regexp` that names `\ufeff` can remove it.
  - The mode is set also if `before` or `after` does not match.
  - The file keeps its CRLF line endings.
examples: |
  - name: another port in all configuration files
    replace:
      path: /etc/apache2/ports.conf
      regexp: ^Listen 80$
      replace: Listen 8080
