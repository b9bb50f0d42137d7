packages: [acl, faketime, python3-psutil]
