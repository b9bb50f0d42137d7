init=
if [ ! -d /run/systemd/system ] && [ -d /etc/init.d ]; then
  init=sysvinit
  if command -v rc-service >/dev/null; then init=openrc; fi
  if readlink /sbin/init | grep -q systemd; then init=; fi
fi
