# shellcheck shell=bash
# Installs Debian packages on this machine, as root. Their programs are wanted, not their services.

unit_files() { # [OPTION]
  systemctl --root=/ list-unit-files --no-legend --type=service,socket,timer,path "$@" 2>/dev/null | cut -d' ' -f1 | sort || :
}

install_packages() {
  local known enabled status=0
  known=$(unit_files)
  # With SYSTEMD_OFFLINE, systemctl ignores a package's request to start its service.
  local install=(env DEBIAN_FRONTEND=noninteractive SYSTEMD_OFFLINE=1
    apt-get -o DPkg::Lock::Timeout=300 -qq -y --no-install-recommends install "$@")
  # The package lists of a new machine may be missing or outdated; they are updated after a first failure.
  "${install[@]}" 9>&- >/dev/null 2>&1 || { apt-get -qq update 9>&- && "${install[@]}" 9>&- >/dev/null; } || status=$?

  mapfile -t enabled < <(comm -13 <(echo "$known") <(unit_files --state=enabled))
  if [[ -n $known ]] && ((${#enabled[@]})); then
    systemctl --quiet disable "${enabled[@]}" 9>&- >&2 || status=$?
  fi
  return "$status"
}
