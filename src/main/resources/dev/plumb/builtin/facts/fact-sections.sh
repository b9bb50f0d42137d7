# One process for the shell and eleven more: the shell itself reads every file.
# Markers begin with a byte that none of these files contains.

marker() { printf '\036%s\n' "$1"; }
marker env; printenv
PATH=$PATH:/usr/sbin:/sbin
copy_lines() { while IFS= read -r line; do printf '%s\n' "$line"; done; }
section() { if [ -r "$2" ]; then marker "$1"; copy_lines 2>/dev/null <"$2"; fi; }
marker uname; uname -snrm
marker bits; getconf LONG_BIT 2>/dev/null
section os /etc/os-release
section debian /etc/debian_version
marker cpu; grep -hE '^(processor|MemTotal|MemFree|MemAvailable|SwapTotal|SwapFree)' /proc/cpuinfo /proc/meminfo 2>/dev/null
marker user; id
marker date; LC_ALL=C date '+%Y %m %d %H %M %S %s %Z %z %A %w %W'
marker ip; ip -o addr show 2>/dev/null
marker route; ip route show default 2>/dev/null
for link in /sys/class/net/*; do
  case ${link##*/} in veth*|cali*|bonding_masters) continue ;; esac
  section "link ${link##*/}" "$link/address"
  section "mtu ${link##*/}" "$link/mtu"
  section "oper ${link##*/}" "$link/operstate"
done
section machine /etc/machine-id
section init /proc/1/comm
marker systemd; [ -d /run/systemd/system ] && echo yes
# include host/init/detect.sh
marker scripts; echo "$init"
marker packages
for manager in apt-get:apt dnf:dnf yum:yum zypper:zypper apk:apk pacman:pacman; do
  [ -x "/usr/bin/${manager%%:*}" ] || [ -x "/sbin/${manager%%:*}" ] && echo "${manager##*:}" && break
done
section board /sys/class/dmi/id/product_name
marker virtual; command -v systemd-detect-virt >/dev/null && systemd-detect-virt 2>/dev/null
section selinux /sys/fs/selinux/enforce
section selinux-config /etc/selinux/config
section mounts /proc/mounts
marker python; python=$(command -v python3 || command -v python) && echo "$python" && "$python" -V 2>&1
marker names; getent hosts "$(uname -n)"
exit 0
