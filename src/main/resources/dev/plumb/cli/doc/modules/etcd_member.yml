notes:
  - >-
    The module writes the unit, `/etc/systemd/system/UNIT.service`, and its settings, `/etc/etcd/UNIT.env`, because a file, the member list and a restart must change in the right order. There is no template to edit: use `settings`. Another `unit` allows a second member on one host.
  - >-
    A member is restarted if the environment of its process differs, if it was not started from the current unit, or if the program was replaced. `ETCD_INITIAL_*` change without a restart, and are `existing` once a cluster exists, so a host that lost its data cannot create a second cluster.
  - >-
    Each round makes one safe change, in this order: repair, complete half-finished changes, remove dead members, replace wiped ones, move, add, remove surplus members, rewrite settings, restart. No state is kept between rounds, so a run can be interrupted at any point. The member list comes only from a member that has just completed a quorum read.
  - >-
    From etcd 3.4 on, members join as learners. A member that does not start fails the task and stays a learner, which does not affect the quorum; `state: absent` or `prune` removes it.
  - >-
    A member that lost its data is removed and added again, because it may have acknowledged entries that it has lost. Data of another cluster is always refused, and data of a removed member unless `allow_data_reset` is set. Data is moved aside, never deleted.
  - >-
    Without a quorum, plumb starts the members that have their data. If that does not restore the quorum, it refuses and lists the options; a check may then predict less than the apply does. A member that fails immediately and has an unreadable log counts as lost.
  - >-
    `recover_from` with `accept_data_loss` lets one member continue alone, and the others join as new members. It must have the highest raft index of all survivors. plumb cannot verify that the other members are lost, but refuses if it finds both halves running.
  - >-
    TLS between members is turned on in two passes: each member restarts with certificates, then each changes its URLs. In a cluster of one or two members, a restart is a short outage.
  - >-
    `allow_none` with `state: absent` on all hosts ends the cluster in one round. It is refused while a member's host is unreachable or excluded by `--limit`.
  - If a member fails with new files, plumb [restores the former ones](../reference/cluster-reference.md#a-setting-that-stops-a-daemon).
returns:
  name, endpoint: The member's name and client URL.
  cluster_id, member_id: The IDs in hexadecimal, if the member answers.
  leader: Whether it is the leader.
  members: The sorted names of all members.
examples: |
  - etcd_member:
      name: node0
      peer_urls: ["http://192.168.199.108:2380"]
      client_urls: ["http://192.168.199.108:2379"]
      data_dir: /var/lib/etcd/cluster
      token: ${cluster_name}
