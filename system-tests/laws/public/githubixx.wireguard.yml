# commit: b9a4ee0
# drift: chmod 644 /etc/wireguard/wg0.conf
# random: etc/wireguard/wg0\.conf
- hosts: all
  become: true
  vars:
    wireguard_addresses: [10.8.0.1/24]
    # The lab's hosts load no kernel modules.
    wireguard_install_kernel_module: false
    wireguard_service_state: stopped
  roles:
    - githubixx.ansible-role-wireguard
