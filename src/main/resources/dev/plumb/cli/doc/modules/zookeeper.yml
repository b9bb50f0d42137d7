notes:
  - >-
    Servers that are stopped or do not serve are started together. Serving ones restart one at a time, the leader last, and only while the others keep the quorum; an unreachable host counts as not serving. ZooKeeper does not report its settings, so a file that is newer than the process causes a restart.
  - >-
    Other members or another ID for a server that has data are refused, unless `allow_membership_change` is set.
  - If a server's journal shows that it cannot load its data while a majority serves, the data is renamed to `version-2.removed-TIME` and the server rejoins.
  - If a server fails with new files, plumb [restores the former ones](../reference/cluster-reference.md#a-setting-that-stops-a-daemon).
returns:
  mode: The server's mode, such as `leader` or `follower`.
examples: |
  - name: an ensemble of three; each host has its zookeeper_id in the inventory
    zookeeper:
      id: ${zookeeper_id}
      servers: [1=192.168.199.108, 2=192.168.199.109, 3=192.168.199.110]
