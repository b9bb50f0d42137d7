differences:
  - Flags that the task does not list stay on.
examples: |
  - name: one partition on the whole disk
    parted:
      device: /dev/vdb
      label: gpt
      number: 1
      state: present
