notes:
  - >-
    Peers are connected and forgotten without a restart; other options relaunch the router. Routers discover further peers only in a mesh.
  - >-
    A change of the address range is refused, because every container has an address in it. The error describes the procedure.
  - >-
    The password is passed on standard input. Containers get their addresses from the routers, through docker's driver `weavemesh`.
