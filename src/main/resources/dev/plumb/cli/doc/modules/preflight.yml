notes:
  - >-
    A problem of one host stops the run on all hosts. An unreachable host does not, so that an apply can repair a cluster that has lost one.
  - >-
    A port may be in use by its own unit or, for docker, by a container. A URL is requested only if the file with its digest is missing. What a host cannot report is no error, such as versions without package lists.
  - >-
    The hosts send packets only to hosts that have answered and have their address, and open no port. That needs the package perl-base, and for the MTU ping.
    [The cluster's reference](../reference/cluster-reference.md#the-network-and-the-sources) describes each test.
