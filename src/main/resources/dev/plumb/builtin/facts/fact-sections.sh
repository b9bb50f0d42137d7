# title: gather facts
# Arguments: a timeout in seconds for what may block.
# Few processes: the shell reads small files itself, and one grep reads those of the kernel.
# Markers begin with a byte that none of these files contains.

marker() { printf '\036%s\n' "$1"; }
marker env; printenv
limit=$1
PATH=$PATH:/usr/sbin:/sbin
export LC_ALL=C
has() { command -v "$1" >/dev/null; }
copy_lines() { while IFS= read -r line || [ "$line" ]; do printf '%s\n' "$line"; done; }
section() { if [ -r "$2" ]; then marker "$1"; copy_lines 2>/dev/null <"$2"; fi; }
marker uname; uname -snrm
marker bits; getconf LONG_BIT 2>/dev/null
if [ -e /etc/os-release ]; then section os /etc/os-release; else section os /usr/lib/os-release; fi
section lsb-release /etc/lsb-release
section redhat /etc/redhat-release
section debian /etc/debian_version
section centos /etc/centos-release
marker cpu; grep -hE '^(processor|Processor|vendor_id|Vendor|model name|cpu|physical id|cpu cores|siblings|Mem(Total|Free)|Swap(Total|Free|Cached)|Cached|Buffers)[[:space:]]*:' /proc/cpuinfo /proc/meminfo 2>/dev/null
marker flags; grep -m 1 '^flags' /proc/cpuinfo 2>/dev/null
marker nproc; OMP_NUM_THREADS='' OMP_THREAD_LIMIT='' nproc 2>/dev/null
user=$(id)
marker user; echo "$user"
user=${user#uid=}
marker passwd; getent passwd "${user%%[!0-9]*}"
marker date; date '+%Y %m %d %H %M %S %s %Z %z %A %w %W %N'
marker ip; ip -o addr show 2>/dev/null
marker route; ip route show default 2>/dev/null
marker route6; ip -6 route show default 2>/dev/null
marker 'own routes'; ip -4 route show table local 2>/dev/null; ip -6 route show table local 2>/dev/null

marker files
set -- /proc/cmdline /proc/uptime /proc/loadavg /proc/sys/kernel/version /proc/sys/crypto/fips_enabled /etc/nvme/hostnqn \
  /etc/ssh/ssh_host_*_key.pub /sys/class/fc_host/*/port_name /sys/class/dmi/id/[bcps]* /sys/block/*/*/start /sys/block/*/*/size
for file in size removable dm/name device/vendor device/model device/serial device/sas_address device/sas_device_handle \
  queue/rotational queue/scheduler queue/logical_block_size queue/discard_granularity queue/discard_max_hw_bytes; do
  set -- "$@" /sys/block/*/$file
done
for link in /sys/class/net/*; do
  case ${link##*/} in veth* | cali* | bonding_masters) continue ;; esac
  set -- "$@" "$link"/address "$link"/mtu "$link"/operstate "$link"/type "$link"/flags "$link"/speed "$link"/bonding_slave/perm_hwaddr \
    "$link"/bridge/bridge_id "$link"/bridge/stp_state "$link"/bonding/*
done
grep -sH . "$@"
marker links
QUOTING_STYLE=literal ls -ldn /sys/block/* /sys/block/*/slaves/* /sys/block/*/holders/* /sys/block/*/*/holders/* /dev/disk/by-id/* /dev/disk/by-uuid/* \
  /dev/disk/by-label/* /sys/class/net/*/device /sys/class/net/*/device/driver/module /sys/class/net/*/brif/* 2>/dev/null
marker pci; has lspci && lspci -D 2>/dev/null
if [ -O / ] && has vgs; then
  for report in vgs:vg_name,pv_count,lv_count,vg_size,vg_free lvs:lv_name,vg_name,lv_size pvs:pv_name,vg_name,pv_size,pv_free; do
    rows=$(timeout "$limit" "${report%:*}" --noheadings --nosuffix --units g --separator , -o "${report#*:}" 2>/dev/null) || break
    marker "${report%:*}"; echo "$rows"
  done
fi
section mounts /proc/mounts
section mountinfo /proc/self/mountinfo
# include mount-details.sh
set --
while read -r device point _; do
  case $device in /* | *:/*) unescape "$point"; set -- "$@" "$point" ;; esac
done </proc/mounts
mount_details "$limit" "$@"

section machine /etc/machine-id
section init /proc/1/comm
section resolver /etc/resolv.conf
section iscsi /etc/iscsi/initiatorname.iscsi
if [ -d /run/systemd/system ]; then marker systemd; echo yes; marker systemctl; systemctl --version; fi
# include host/init/detect.sh
marker scripts; echo "$init"
marker packages
for manager in apt-get:apt dnf:dnf yum:yum zypper:zypper apk:apk pacman:pacman; do
  [ -x "/usr/bin/${manager%%:*}" ] || [ -x "/sbin/${manager%%:*}" ] && echo "${manager##*:}" && break
done
marker virtual; has systemd-detect-virt && systemd-detect-virt 2>/dev/null
marker hypervisors
[ ! -d /sys/module/kvm ] || echo kvm
[ ! -d /sys/module/vboxdrv ] || echo virtualbox
marker capabilities; has capsh && capsh --print 2>/dev/null
marker marks
[ ! -e /run/ostree-booted ] || echo atomic_container
[ ! /usr/bin/dnf -ef /usr/bin/dnf5 ] || echo dnf5
[ ! -d /sys/kernel/security/apparmor ] || echo apparmor
if [ -e /proc/1/root/. ] && [ ! / -ef /proc/1/root/. ]; then echo chroot; fi
if [ -e /.dockerenv ] || [ -e /run/.containerenv ] || [ -e /run/systemd/container ]; then echo container; fi
for file in /usr/lib*/libselinux.so.1 /usr/lib/*/libselinux.so.1; do [ ! -e "$file" ] || echo libselinux; done
section selinux /sys/fs/selinux/enforce
section selinux-config /etc/selinux/config
marker python; python=$(command -v python3 || command -v python) && echo "$python" && "$python" -V 2>&1
marker 'versioned python'
for minor in 14 13 12 11 10 9; do
  # shellcheck disable=SC3013 # every sh has -ef
  [ ! "$python.$minor" -ef "$python" ] || echo "$python.$minor"
done
marker names; getent hosts "$(uname -n)"
exit 0
