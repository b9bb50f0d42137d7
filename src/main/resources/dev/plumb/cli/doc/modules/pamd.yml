examples: |
  - name: use another file to forbid logins
    pamd:
      name: sshd
      type: account
      control: required
      module_path: pam_nologin.so
      module_arguments: [file=/etc/ssh/nologin]
      state: args_present
