- import_tasks: main.yml

# dockerd sends the frames of all bridges through FORWARD, whose policy it sets to DROP.
- when: links_bridge?has_content && group_names?seq_contains("docker")
  block:
    - name: install iptables
      apt: {name: iptables, update_cache: true, install_recommends: false}
    - name: pass the frames of the bridge through docker's filter
      iptables_chain:
        chain: FORWARD
        name: bridge
        backend: nft
        position: last
        rules: [{in_interface: "${links_bridge}", out_interface: "${links_bridge}", jump: ACCEPT}]
