returns:
  ansible_facts.mount_points: The first entry of each mount point, with `device`, `fstype`, `options`, `uuid`, sizes and `ansible_context`.
  ansible_facts.aggregate_mounts: All entries, with `include_aggregate_mounts`.
differences:
  - "`timeout` is 60 seconds by default; Ansible waits without a limit."
examples: |
  - name: find the local file systems
    mount_facts:
      fstypes: [ext4, xfs]
