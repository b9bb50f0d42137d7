notes:
  - >-
    A directory in `src` is delivered as by `copy`: `mode`, `owner`, `group` and `validate` apply to each file, and other files in `dest` stay. Each template in it becomes a file, so keep included parts elsewhere.
returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  checksum, md5sum: The SHA-1 and MD5 digests of the content.
  backup_file: With backup, the path of the old content.
  src: The name of the template.
differences:
  - In a directory that other users can write to, a replaced file keeps its access control list, extended attributes and SELinux label only if its owner stays the same.
  - The line endings of a FreeMarker template stay unless `newline_sequence` is set. A script that begins with `#!` gets LF in both languages.
  - Into a directory, the file is named without `.ftl`.
examples: |
  - name: configuration from the template templates/nginx.conf.ftl
    template:
      src: nginx.conf.ftl
      dest: /etc/nginx/nginx.conf
      mode: "0644"
      validate: nginx -t -c %s
    notify: reload nginx

  - name: all of templates/snippets; site.conf.ftl becomes site.conf
    template:
      src: snippets/
      dest: /etc/nginx/snippets
      mode: "0644"
