packages: [acl]
