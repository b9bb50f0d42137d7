returns:
  stat: The state of the path. If it is missing, only `exists` is there.
  stat.exists, stat.path: Whether the path exists, and the path.
  stat.isreg, stat.isdir, stat.islnk, stat.isblk, stat.ischr, stat.isfifo, stat.issock: Its kind.
  stat.mode, stat.rusr, stat.wusr, stat.xusr, stat.rgrp, stat.wgrp, stat.xgrp, stat.roth, stat.woth, stat.xoth, stat.isuid, stat.isgid: Its mode, and each bit of it.
  stat.readable, stat.writeable, stat.executable: What the user of the task may do with it.
  stat.uid, stat.gid, stat.pw_name, stat.gr_name: Its owner and group.
  stat.size, stat.blocks, stat.block_size, stat.disk_usage_bytes, stat.inode, stat.dev, stat.device_type, stat.nlink: What the file system reports.
  stat.atime, stat.mtime, stat.ctime: Its times, in seconds since 1970.
  stat.lnk_target, stat.lnk_source: "Of a link: its target as stored, and as an absolute path."
  stat.checksum: The digest of a readable file.
  stat.mimetype, stat.charset: What the program file reports.
  stat.attributes, stat.attr_flags, stat.version: What lsattr reports.
  stat.selinux_context: With get_selinux_context, on a host with SELinux.
differences:
  - Outside Ansible content, times are integers.
  - A path below a file does not exist. Ansible fails for it.
examples: |
  - name: does a file exist?
    stat:
      path: /etc/app/disabled
    register: disabled
