# commit: f339f1f
# drift: postconf -e inet_interfaces=all
# random: etc/postfix/.*\.db
# random: etc/aliases\.lmdb
- hosts: all
  become: true
  vars:
    postfix_myhostname: mail.shop.test
    postfix_mydomain: shop.test
    postfix_myorigin: shop.test
    postfix_aliases: [{name: root, destination: admin}]
  roles:
    - robertdebock.ansible-role-postfix
