returns:
  msg: The message. With var, the expression is a key too.
examples: |
  - name: show a value
    debug:
      msg: "${inventory_hostname} has ${ansible_facts.memtotal_mb} MB of memory"
