- name: require that etcd has no other members
  assert:
    that: "!others?has_content"
    fail_msg: >-
      etcd has members that the inventory lacks: ${others?join(", ")}. One that does not run leaves less tolerance for failures. To remove
      them, apply with -e etcd_prune=true. To keep them, set etcd_refuse_other_members: false.
  vars:
    others: ${difference((etcd_membership.members)![], groups.etcd?map(member -> (hostvars[member].etcd_name)!member))}
  when: bool(etcd_refuse_other_members) && !bool(etcd_prune) && etcd_membership?? && !etcd_membership.changed
