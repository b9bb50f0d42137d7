links_bridge: ""
links_bridge_addresses: []
links_bridge_stp: false
links_bridge_ports: []
links_namespaces: []
links_vlan: {}
links_forward: false
