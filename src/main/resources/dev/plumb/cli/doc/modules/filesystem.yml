unsupported:
  uuid: Give it to a new file system in `opts`.
  fstype=lvm: lvg creates physical volumes.
  fstype=ext4dev, fstype=reiserfs, fstype=ufs, fstype=ocfs2: They are obsolete, not for Linux, or need a cluster. Use `command`.
