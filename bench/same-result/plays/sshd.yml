- hosts: all
  become: true
  vars:
    sshd:
      X11Forwarding: false
      AcceptEnv: [LANG, "LC_*"]
      Match:
        - {Condition: "User deploy", AllowTcpForwarding: false}
  roles:
    - willshersystems.ansible-sshd
