# One process for the shell and eleven more: the shell itself reads every file.
# Markers begin with a byte that none of these files contains.

m() { printf '\036%s\n' "$1"; }
m env; printenv
PATH=$PATH:/usr/sbin:/sbin
s() { while IFS= read -r l; do printf '%s\n' "$l"; done; }
f() { if [ -r "$2" ]; then m "$1"; s 2>/dev/null <"$2"; fi; }
m uname; uname -snrm
m bits; getconf LONG_BIT 2>/dev/null
f os /etc/os-release
f debian /etc/debian_version
m cpu; grep -hE '^(processor|MemTotal|MemFree|MemAvailable|SwapTotal|SwapFree)' /proc/cpuinfo /proc/meminfo 2>/dev/null
m user; id
m date; LC_ALL=C date '+%Y %m %d %H %M %S %s %Z %z %A %w %W'
m ip; ip -o addr show 2>/dev/null
m route; ip route show default 2>/dev/null
for d in /sys/class/net/*; do
  case ${d##*/} in veth*|cali*|bonding_masters) continue ;; esac
  f "link ${d##*/}" "$d/address"
  f "mtu ${d##*/}" "$d/mtu"
  f "oper ${d##*/}" "$d/operstate"
done
f machine /etc/machine-id
f init /proc/1/comm
m systemd; [ -d /run/systemd/system ] && echo yes
DETECT
m scripts; echo "$init"
m packages
for p in apt-get:apt dnf:dnf yum:yum zypper:zypper apk:apk pacman:pacman; do
  [ -x "/usr/bin/${p%%:*}" ] || [ -x "/sbin/${p%%:*}" ] && echo "${p##*:}" && break
done
f board /sys/class/dmi/id/product_name
m virtual; command -v systemd-detect-virt >/dev/null && systemd-detect-virt 2>/dev/null
f selinux /sys/fs/selinux/enforce
f selinux-config /etc/selinux/config
f mounts /proc/mounts
m python; p=$(command -v python3 || command -v python) && echo "$p" && "$p" -V 2>&1
m names; getent hosts "$(uname -n)"
exit 0
