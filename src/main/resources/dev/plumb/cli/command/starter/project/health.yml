# This playbook only reads. Each task that passes before an apply must pass afterwards.
- name: Health
  hosts: all
  gather_facts: false
  tasks:
    - name: temporary files can be written
      command: test -w /tmp
      changed_when: false

    # - name: the site answers
    #   uri:
    #     url: http://localhost/

    # - name: the database listens
    #   wait_for:
    #     port: 5432
    #     timeout: 5
