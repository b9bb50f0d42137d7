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
  - The task fails if none of its paths exists.
  - "A `path` that is a symbolic link to a directory is refused; a link that a wildcard matches is packed as a link. `format: zip` refuses special files and names with line breaks."
  - "A packed directory is a member itself, and its name begins the names of the others. Ansible leaves that name out for a `path` that ends with a slash."
  - It packs again if the archive would have other bytes, for example after a change of an owner.
  - "`archived` also lists the directories of a zip file."
examples: |
  - name: pack the uploads
    archive:
      path: /srv/app/uploads
      dest: /var/backups/uploads.tar.gz
      exclusion_patterns: ["*.tmp"]
