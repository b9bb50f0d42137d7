returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  dest_state: absent, archive, compress, or incomplete if a path is missing.
  archived: The packed paths.
  missing: The paths that do not exist.
  arcroot: The directory that the names in the archive are relative to.
  expanded_paths, expanded_exclude_paths: The paths that the patterns stand for.
differences:
  - "`dest` is required."
  - "`remove` is refused if it would delete files that are not packed."
examples: |
  - name: pack the uploads
    archive:
      path: /srv/app/uploads
      dest: /var/backups/uploads.tar.gz
      exclusion_patterns: ["*.tmp"]
