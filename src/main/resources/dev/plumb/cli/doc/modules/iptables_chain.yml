notes:
  - >-
    Built-in chains are shared with docker and other programs. So `chain: INPUT` manages the chain `plumb-INPUT` and one rule that jumps to it; with `name`, the chain is `plumb-NAME`. Other rules stay as they are. A difference refills the chain atomically.
  - >-
    At boot, the unit `plumb-iptables` restores the chain from `/etc/plumb/iptables`. The running rules and that file are compared separately.
  - >-
    Packets pass both nft and legacy rules. If the backend that `iptables` does not use has rules other than Calico's and Weave's, the task fails until `backend` is set.
examples: |
  - name: accept SSH and HTTPS, and drop connections to the database
    iptables_chain:
      chain: INPUT
      rules:
        - {protocol: tcp, destination_port: "22", jump: ACCEPT}
        - {protocol: tcp, destination_port: "443", jump: ACCEPT}
        - {protocol: tcp, destination_port: "5432", jump: DROP}
