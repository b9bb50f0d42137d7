- hosts: all
  become: true
  vars:
    security_ssh_permit_root_login: "prohibit-password"
    security_sudoers_passwordless: [deploy]
    security_sudoers_passworded: [admin]
    security_autoupdate_blacklist: [linux-image-amd64]
    security_autoupdate_mail_to: root@example.com
  roles:
    - geerlingguy.security
