# Gives a new host the packages without a daemon in one run of apt, which is faster than one for each role. The roles declare them too.
# A host that has a stack is left to the roles, so that trouble with one package does not prevent the repair of other parts.

- name: packages of new hosts
  hosts: docker
  gather_facts: false
  tasks:
    - import_role: {name: stack, tasks_from: packages}
      when: stack == "mesos" && ((stack_found.stdout)!"unknown") == ""
