# The digests of user.plan cover this file: do not edit it.
- hosts: all
  gather_facts: false
  tasks:
    - name: a user
      user: {name: plumb-released, shell: /bin/sh, comment: A sample}
