# commit: b9a4ee0
# drift: chmod 644 /etc/wireguard/wg0.conf
# random: etc/wireguard/wg0\.conf
- hosts: all
  become: true
  vars:
    wireguard_addresses: [10.8.0.101/24]
    wireguard_install_kernel_module: false
    wireguard_update_cache: false
    wireguard_service_state: stopped
    wireguard_service_enabled: "no"
  pre_tasks:
    - apt: {name: lsb-release}
    - setup:
  roles:
    - githubixx.ansible-role-wireguard
