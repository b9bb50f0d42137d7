doc: Maintains a profile of Calico, which decides what reaches the containers of a docker network.
args:
  name:
    doc: The profile, named after the docker network.
    example: calico
  ingress:
    type: any
    required: false
    doc: The rules for packets to the containers, as "calicoctl get profile -o yaml" shows them. Packets that no rule allows are dropped. Everything is allowed by default.
    example: "[{action: allow, source: {tag: calico}}]"
  egress:
    type: any
    required: false
    doc: The rules for packets from the containers. Everything is allowed by default.
    example: "[{action: allow}]"
  calicoctl:
    type: path
    default: /usr/local/bin/calicoctl
    doc: The program calicoctl. It finds its datastore in the environment of the task.
    example: /usr/local/bin/calicoctl
  state:
    type: [present, absent]
    default: present
    doc: Whether the profile exists.
    example: absent
vars:
  # calicoctl shows both sides of a rule, even empty ones.
  both: {source: {}, destination: {}}
  inbound: '${(ingress![{"action": "allow"}])?map(rule -> both + rule)}'
  outbound: '${(egress![{"action": "allow"}])?map(rule -> both + rule)}'
  exists: ${found?has_content}
  resource: '${to_json({"apiVersion": "v1", "kind": "profile", "metadata": {"name": name, "tags": [name]}, "spec": {"ingress": inbound, "egress": outbound}})}'
probes:
  found:
    command: ["${calicoctl}", get, profile, "${name}", --output=json]
    read: json
    concurrent: true
properties:
  profile:
    now: exists?then("present", "absent")
    wanted: state
    steps:
      - {run: ["${calicoctl}", apply, --filename=-], input: "${resource}", when: state == "present"}
      - {run: ["${calicoctl}", delete, profile, "${name}"], when: state == "absent"}
  ingress:
    when: exists && state == "present"
    now: found[0].spec.ingress![]
    wanted: inbound
    steps: [{run: ["${calicoctl}", apply, --filename=-], input: "${resource}"}]
  egress:
    when: exists && state == "present"
    now: found[0].spec.egress![]
    wanted: outbound
    steps: [{run: ["${calicoctl}", apply, --filename=-], input: "${resource}"}]
  tags:
    when: exists && state == "present"
    now: found[0].metadata.tags![]
    wanted: "[name]"
    steps: [{run: ["${calicoctl}", apply, --filename=-], input: "${resource}"}]
footprint: []
