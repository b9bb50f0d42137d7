notes:
  - >-
    The list of unpacked files is in `/var/lib/plumb/archives` (`~/.local/state/plumb/archives` for users other than root), so a check transfers no archive. Changed and deleted files, and deleted directories and links, are drift. Changed modes, owners and link targets, and additional files, are not.
  - >-
    Files that the task has unpacked stay if a later archive lacks them, or if `include` or `exclude` omits them. Give each release its own `dest`. A file that already has the archive's content, time, owner and mode is not replaced.
returns:
  dest, state, mode, owner, group, uid, gid, size: The directory and its permissions.
  src: The archive.
  files: With list_files, the paths in the archive.
differences:
  - The host keeps a list of what was unpacked, and the task is in sync while the files match it. So the first run unpacks even if the files are there. For a user without a writable home directory, the list is in `/var/tmp/plumb-state.UID`.
  - A URL is downloaded in each run to compare it, unless the task has a `checksum` or `creates` exists.
  - "An archive from `tar -c .` has an owner and a mode for `dest` itself. Ansible always applies them. plumb does so only to an empty directory of the task's user with the mode 0755; any other `dest` gets only the task's `owner`, `group` and `mode`. A warning reports the difference for an archive on the host, and for a plain or gzip archive of the control machine."
  - "Options in `extra_opts` that depend on existing files, such as `--skip-old-files`, are refused: use `keep_newer` or `creates`."
  - The task is `ok`, not `skipped`, if the path in `creates` exists.
unsupported:
  handler: "This returned key names a class of Ansible."
  attributes: Set them with the module file.
examples: |
  - name: unpack an archive that is beside the playbook
    unarchive:
      src: app-1.4.2.tar.gz
      dest: /srv/app
      creates: /srv/app/bin/app

  - name: download and unpack a release
    unarchive:
      src: https://example.com/tool-1.4.2.tar.gz
      remote_src: true
      dest: /opt/tool
      extra_opts: [--strip-components=1]
      creates: /opt/tool/bin/tool
