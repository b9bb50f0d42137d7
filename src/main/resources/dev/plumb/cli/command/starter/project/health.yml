# This playbook only reads. Each task that passes before an apply must pass afterwards.
- name: Health
  hosts: all
  gather_facts: false
  tasks:
    # Finds the host's web servers, and asks each site for "/", on the host itself.
    # A new 500, 502, 504 or silence is an outage. The servers of your own machine are left alone.
    - name: the web servers answer
      web_health:
      when: inventory_hostname != "localhost"

    # - name: the application works
    #   uri:
    #     url: http://localhost:3000/status

    # - name: the database listens
    #   wait_for:
    #     port: 5432
    #     timeout: 5
