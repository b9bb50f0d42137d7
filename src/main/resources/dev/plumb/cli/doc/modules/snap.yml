returns:
  snaps_installed, snaps_removed, options_changed: What the task has changed.
  channel, classic: As the task has them.
differences:
  - "`name` takes no files. The module follows the manual of snap; it was not tested with a running snapd."
unsupported:
  cmd, version: These keys are not returned.
examples: |
  - name: install LXD from its long-term track
    snap:
      name: lxd
      channel: 5.21/stable
