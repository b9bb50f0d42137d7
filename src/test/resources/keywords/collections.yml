- hosts: a
  collections: [acme.web]
  roles: [proxy]
# It says:
# Play "a" on a
# ok           a  debug  [debug src/test/resources/keywords/collections/ansible_collections/acme/web/roles/proxy/tasks/main.yml:1:3]
#     the proxy of acme.web
#
# Applied in N s: 1 host in sync.
# a : ok=1 changed=0 unknown=0 skipped=0 failed=0
# status 0
