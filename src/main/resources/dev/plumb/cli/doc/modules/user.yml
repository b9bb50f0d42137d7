examples: |
  - name: a user that may use docker
    user:
      name: ann
      groups: [docker]
      append: true
      shell: /bin/bash

  - name: remove a user and the home directory
    user:
      name: bob
      state: absent
      remove: true
