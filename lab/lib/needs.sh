# shellcheck shell=bash
# The tools that this machine must have, and how they are installed.

# shellcheck source=packages.sh
source "$(dirname "${BASH_SOURCE[0]}")/packages.sh"

tools=(systemd-nspawn debootstrap ip iptables ssh ssh-keygen flock setpriv unshare setsid)

package_of() {
  case $1 in
    systemd-nspawn) echo systemd-container ;;
    debootstrap | skopeo | umoci) echo "$1" ;;
    ip) echo iproute2 ;;
    iptables) echo iptables ;;
    ssh | ssh-keygen) echo openssh-client ;;
    dnsmasq) echo dnsmasq-base ;;
    haproxy) echo haproxy ;;
    mkfs.ext4) echo e2fsprogs ;;
    *) echo util-linux ;;
  esac
}

# To make hosts.
need_privileges() {
  "$here/requirements" "${typed[@]}" || exit
}

need_root() {
  ((EUID == 0)) || need_privileges
}

missing_packages() {
  local tool
  {
    for tool in "${tools[@]}"; do
      command -v "$tool" >/dev/null || package_of "$tool"
    done
    # Without it debootstrap only warns, and builds from unverified packages.
    [[ -e /usr/share/keyrings/debian-archive-keyring.gpg ]] || echo debian-archive-keyring
  } | sort -u
}

need_tools() {
  local missing
  mapfile -t missing < <(missing_packages)
  ((${#missing[@]})) || return 0

  command -v apt-get >/dev/null ||
    fail $exit_usage "missing on this machine: ${missing[*]} (these are Debian's names of the packages)." \
      "Install them with this system's package manager, then run '$lab_command up' again."

  say "installing what is missing on this machine: ${missing[*]}"
  install_packages "${missing[@]}" ||
    fail $exit_usage "could not install them. Try by hand: apt-get update && apt-get install ${missing[*]}"
  mapfile -t missing < <(missing_packages)
  ((${#missing[@]} == 0)) || fail $exit_usage "still missing after the install: ${missing[*]}"
}
