# plumb test runs this playbook after it has applied the role.
- name: Verify @ROLE@
  hosts: all
  tasks:
    - name: read the configuration
      stat:
        path: ~/plumb-@ROLE@/app.conf
      register: configuration

    - name: configuration exists
      assert:
        that: configuration.stat.exists
