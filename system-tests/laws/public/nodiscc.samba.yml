# commit: 5481bc99
# drift: echo >>/etc/samba/smb.conf
- hosts: all
  vars:
    samba_netbios_name: shop
    samba_shares: [{name: orders}]
  roles:
    - samba
