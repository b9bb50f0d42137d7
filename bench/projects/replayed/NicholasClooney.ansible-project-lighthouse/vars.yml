swapfile_size_mb: 0
firewall_deny_rules: []
firewall_allow_rules: [{port: 22, proto: tcp}, {port: 80, proto: tcp}, {port: 443, proto: tcp}]
v2ray_config_src: "{{ playbook_dir }}/tests/v2ray.json"
