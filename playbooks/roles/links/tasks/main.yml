# In place of:
#     ip netns add NAME; ip link add v-NAME type veth peer eth0 netns NAME
#     ip link add br0 type bridge; ip link set PORT master br0
#     ip link add link PARENT vlanID type vlan id ID

- name: enable IP forwarding
  sysctl: {name: net.ipv4.ip_forward, value: "1"}
  when: bool(links_forward)

- name: create the network namespaces
  network_namespace: {name: "${item.name}"}
  loop: "${links_namespaces}"

# Before the bridge, whose ports they become.
- name: create the veth pairs of the namespaces
  network_link:
    name: "v-${item.name}"
    type: veth
    peer: eth0
    peer_namespace: "${item.name}"
    peer_addresses: ["${item.address}"]
  loop: "${links_namespaces}"

- name: create the bridge
  network_link:
    name: "${links_bridge}"
    type: bridge
    stp: "${links_bridge_stp}"
    addresses: "${links_bridge_addresses}"
    ports: '${links_bridge_ports + links_namespaces?map(one -> "v-" + one.name)}'
  when: links_bridge != ""

- name: create the VLAN on the host
  network_link:
    name: "vlan${links_vlan.id}"
    type: vlan
    parent: "v-${links_vlan.namespace}"
    id: "${links_vlan.id}"
    addresses: ["${links_vlan.address}"]
  when: links_vlan?size > 0

- name: create the VLAN in the namespace
  network_link:
    name: "vlan${links_vlan.id}"
    type: vlan
    namespace: "${links_vlan.namespace}"
    parent: eth0
    id: "${links_vlan.id}"
    addresses: ["${links_vlan.peer_address}"]
  when: links_vlan?size > 0
