returns:
  msg: The message.
  assertion, evaluated_to: "After a failure: the first expression that does not hold, and false."
differences:
  - The error lists all expressions that do not hold.
  - An empty list is an error.
examples: |
  - name: require enough memory
    assert:
      that: ansible_facts.memtotal_mb >= 2048
      fail_msg: The database needs 2 GiB.
