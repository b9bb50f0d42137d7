notes:
  - >-
    Masters that are stopped or do not serve are started together. Serving ones restart only while the others keep the quorum. All flags are in one environment file, and are compared with those that the master reports: repairing only the file restarts nothing. A master that does not answer at its declared address is compared by its file, and restarts for a difference if the others keep the quorum.
  - >-
    The log of a single master cannot be migrated, so growing from one master needs `allow_registry_loss`. From three to five, the three get the larger quorum before the new ones start. More masters in the ensemble than declared are refused. If a master has just started, the task first waits up to 30 seconds, because ZooKeeper can still list its former address.
  - >-
    Mesos creates its log only with an odd number of masters, so `allow_even` cannot start a new cluster: start three, then change to two or four. One of two masters cannot be replaced. Both cases are refused.
  - If a master fails with new files, plumb [restores the former ones](../reference/cluster-reference.md#a-setting-that-stops-a-daemon).
returns:
  leader: Whether this master is the elected one.
examples: |
  - name: three masters
    mesos_master:
      zk: zk://192.168.199.108:2181,192.168.199.109:2181,192.168.199.110:2181/mesos
      masters: [192.168.199.108, 192.168.199.109, 192.168.199.110]
      ip: ${ansible_host}
