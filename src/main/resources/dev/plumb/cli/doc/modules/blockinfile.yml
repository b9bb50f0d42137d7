returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  msg: What was done, such as "Block inserted".
  backup_file: With backup, the path of the old content.
differences:
  - Empty lines around a `marker` are dropped; use `prepend_newline` and `append_newline`. A marker of several other lines is refused.
  - A byte order mark stays at the beginning of the file, and is no part of the first line.
  - With a `marker` without `{mark}`, the block is added once, not in every run; a changed block is added next to the old one.
  - Lines outside of the block keep their line endings, and bytes that are not UTF-8.
  - A new block gets the line ending of the file.
examples: |
  - name: hosts of the cluster
    blockinfile:
      path: /etc/hosts
      block: |
        192.0.2.11 db1
        192.0.2.12 db2
