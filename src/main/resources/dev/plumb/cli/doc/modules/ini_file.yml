returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  msg: What was done, such as "option added".
  backup_file: With backup, the path of the old content.
differences:
  - The file keeps its byte order mark and its line endings.
  - A symbolic link at `path` is always followed. Ansible content gets a warning where that matters.
  - A value must be one line.
  - Only lines that the task is about change. Duplicates of other options, a missing last line ending and bytes that are not UTF-8 stay.
  - A new file begins with an empty line only in Ansible content. Outside it, an absent option without a value is removed even with `exclusive` off.
  - A line ends without spaces, also if its value is empty or ends with one.
examples: |
  - name: a setting of PHP
    ini_file:
      path: /etc/php/8.2/fpm/php.ini
      section: PHP
      option: memory_limit
      value: 256M

  - name: one of several sections with the same name
    ini_file:
      path: /etc/wireguard/wg0.conf
      section: Peer
      section_has_values:
        - {option: PublicKey, value: "${peer_key}"}
      option: AllowedIPs
      value: 10.0.0.2/32
