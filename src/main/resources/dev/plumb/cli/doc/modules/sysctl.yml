differences:
  - Only lines that the task is about change. Duplicates of other options, a missing last line ending and bytes that are not UTF-8 stay.
examples: |
  - name: forward packets
    sysctl:
      name: net.ipv4.ip_forward
      value: "1"
