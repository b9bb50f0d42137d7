# commit: c66e4c3
# drift: sed -i s/1194/1195/ /etc/openvpn/server.conf
# random: etc/openvpn/ovpns/ta\.key
- hosts: all
  become: true
  vars:
    openvpn_clients: []
    openvpn_open_firewall: false
    openvpn_tls_auth: true
  roles:
    - Stouts.Stouts.openvpn
