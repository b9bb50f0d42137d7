examples: |
  - name: forbid logins with passwords
    lineinfile:
      path: /etc/ssh/sshd_config
      regexp: ^#?PasswordAuthentication
      line: PasswordAuthentication no
    notify: reload sshd
