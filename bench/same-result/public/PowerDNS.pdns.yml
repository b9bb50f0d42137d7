# commit: cc062fa
# drift: systemctl stop pdns
- hosts: all
  become: true
  vars:
    pdns_config: {local-address: 127.0.0.1, local-port: "5300", security-poll-suffix: ""}
    pdns_backends: {gsqlite3: {database: /var/lib/powerdns/zones.db}}
    pdns_sqlite_databases_locations: [/var/lib/powerdns/zones.db]
  roles:
    - PowerDNS.pdns-ansible
