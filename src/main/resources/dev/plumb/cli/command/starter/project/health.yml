# This playbook only reads. Each task that passes before an apply must pass afterwards.
# plumb asks the sites of each host by itself. Add what else shows that a host works.
- name: Health
  hosts: all
  gather_facts: false
  tasks:
    # - name: the application works
    #   uri:
    #     url: http://localhost:3000/status

    # - name: the database listens
    #   wait_for:
    #     port: 5432
    #     timeout: 5
