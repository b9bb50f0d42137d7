- hosts: all
  become: true
  vars:
    ca_certificates_trusted: [{name: company, src: /usr/share/ca-certificates/mozilla/ISRG_Root_X1.crt, remote_src: true}]
  roles:
    - bdellegrazie.ca-certificates
