# commit: 97d2a9e
# drift: rm /etc/sshguard/whitelist
- hosts: all
  become: true
  vars:
    harden_linux_deploy_user: shop
    harden_linux_deploy_group: shop
    harden_linux_deploy_user_home: /home/shop
    harden_linux_sshd_settings_user: {"^PermitRootLogin": PermitRootLogin prohibit-password}
    # The lab's hosts can set only parameters of their network.
    harden_linux_sysctl_settings: {net.ipv4.conf.all.accept_redirects: 0, net.ipv4.conf.all.send_redirects: 0}
  roles:
    - githubixx.ansible-role-harden-linux
