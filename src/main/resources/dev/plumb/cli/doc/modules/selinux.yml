returns:
  reboot_required: Whether the host must reboot to enable or disable SELinux.
