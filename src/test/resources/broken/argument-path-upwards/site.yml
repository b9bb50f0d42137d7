- hosts: all
  gather_facts: false
  tasks:
    - {file: {path: '/etc/${name}', state: directory}, vars: {name: ../x}}
