- hosts: a
  collections: [acme.web]
  roles: [proxy]
