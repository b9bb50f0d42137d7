# commit: fbe15fa
# drift: mysql -e 'DROP DATABASE shop'
- hosts: all
  become: true
  vars:
    mariadb_databases: [{name: shop}]
    mariadb_users: [{name: shop, host: localhost, password: for-the-lab, priv: "shop.*:ALL"}]
  roles:
    - fauust.ansible-role-mariadb
