returns:
  msg: The message.
examples: |
  - name: stop on an unsupported system
    fail:
      msg: This role needs Debian.
    when: ansible_os_family != 'Debian'
