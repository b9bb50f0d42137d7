# commit: c8db1c3
# drift: rm /etc/openvpn/server/alice-*.ovpn
# plumb: --ansible-plugins
# random: etc/openvpn/server/(keys/.*|status-.*|.*\.ovpn)
- hosts: all
  become: true
  vars:
    openvpn_clients: [alice]
    openvpn_ci_build: true
    openvpn_use_pregenerated_dh_params: true
    openvpn_fetch_client_configs_dir: "{{ playbook_dir }}/fetched"
  roles:
    - kyl191.ansible-role-openvpn
