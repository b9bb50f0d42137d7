notes:
  - >-
    The network is the name of a pool, so another `cidr` is another pool. `192.0.2.7/24` means `192.0.2.0/24`; a pool that was stored with host bits is replaced, because docker does not find it.
  - >-
    A pool is in use if a docker network has its subnet or a running container has one of its addresses. Its removal is then refused, and also while a host is unreachable. To change the `cidr` of a task with `only: true`, set `only: false`, move the containers to the new pool, and set it again.
  - >-
    The first pool with IPIP enables IPIP for the whole cluster, and nothing disables it. `cross-subnet` is refused while Calico lacks the subnet of a node, as for one that was started with a fixed address.
  - >-
    If hosts see different pools, they use different datastores, and nothing is changed.
returns:
  cidr: The pool's network.
  pools: All pools of the cluster.
  ipip_of_cluster: Whether IP-in-IP is enabled for the cluster.
