# commit: dce2105
# drift: userdel shop
# plumb: --ansible-plugins
# It imports vbotka.linux_lib and vbotka.ansible_lib.
- hosts: all
  become: true
  vars:
    lp_flavors_enable: false
    lp_service_auto: []
    lp_hostname: "{{ inventory_hostname }}"
    lp_groups: [{name: crew}]
    lp_users: [{name: shop, shell: /bin/bash, groups: [crew]}]
    lp_cron_tab: [{name: tidy, state: present, user: shop, minute: 5, hour: 3, day: "*", month: "*", weekday: "*", command: /bin/true}]
  pre_tasks:
    - apt: {name: cron}
  roles:
    - vbotka.ansible-linux-postinstall
