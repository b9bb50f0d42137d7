notes:
  - >-
    The module works with Weave 1.9 and 2.8. It relaunches a router whose version differs from the program's, or that does not answer within `timeout` (at least a minute).
  - >-
    Weave does not restore the address of `expose` after a reboot, and keeps the addresses of a lost host. The role `weave` of the cluster's playbooks repairs both.
  - >-
    Peers are connected and forgotten without a restart; other options relaunch the router. Routers discover further peers only in a mesh.
  - >-
    A change of the address range is refused, because every container has an address in it. The error describes the procedure.
  - >-
    The password is passed on standard input. Containers get their addresses from the routers, through docker's driver `weavemesh`.
