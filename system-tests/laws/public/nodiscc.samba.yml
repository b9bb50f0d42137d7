# commit: 5481bc99
# drift: chmod 777 /var/lib/samba/shares/shop
# The checkout nodiscc.xsrv must also be installed as a collection.
- hosts: all
  vars:
    samba_shares: [{name: shop, comment: Shop, allow_read_users: [deploy], allow_write_users: [deploy]}]
  roles:
    - samba
