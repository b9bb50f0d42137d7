# commit: 1acafa0
# drift: echo >>/etc/zabbix/zabbix_agentd.conf
# plumb: --ansible-plugins
- hosts: all
  become: true
  vars:
    zabbix_repo: other
    zabbix_agent_packages: [zabbix-agent]
    zabbix_install_pip_packages: false
    zabbix_agent_server: 127.0.0.1
    zabbix_agent_serveractive: 127.0.0.1
  roles:
    - dj-wasabi.ansible-zabbix-agent
