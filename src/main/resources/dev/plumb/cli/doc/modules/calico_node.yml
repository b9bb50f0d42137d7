notes:
  - >-
    `calicoctl node run` always replaces the container, so plumb runs it only if the container differs from the one that version 1.1.3 creates, or if the node does not work: the plugin's sockets have a listener, Felix and BIRD run, and Calico has the host's address. Another version may set more variables, which count as drift.
  - >-
    The image is pulled first, because calicoctl counts the download towards its timeout. A node that has just started is waited for, not restarted.
  - >-
    A `/etc/calico/calicoctl.cfg` that contradicts the task is an error, and so is an unreachable datastore. `state: absent` also removes the node's routes.
returns:
  name: The node's name.
  ip, ip6, as: Its addresses and AS number, once it is registered.
