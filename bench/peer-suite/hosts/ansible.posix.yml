packages: [acl, rsync]
