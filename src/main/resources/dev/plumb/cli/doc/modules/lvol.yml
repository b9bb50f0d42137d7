differences:
  - A volume never shrinks to `100%FREE`; to extend it, write `+100%FREE`.
  - It was tested only with LVM's metadata, without active volumes.
examples: |
  - lvol:
      vg: data
      lv: web
      size: 10G
