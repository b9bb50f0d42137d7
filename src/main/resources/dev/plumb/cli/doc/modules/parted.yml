returns:
  disk: The device as `dev`, the type of its `table`, and the `unit` of sizes.
  partitions: The partitions of the disk.
differences:
  - Flags that the task does not list stay on. Ansible content gets a warning where that matters.
examples: |
  - name: one partition on the whole disk
    parted:
      device: /dev/vdb
      label: gpt
      number: 1
      state: present
