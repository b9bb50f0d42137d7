# What the connection in $SSH_CONNECTION depends on. The working directory is that of a watch, which holds:
# files, a copy below /; network, addresses, routes and rules; a dump for each packet filter; and the watcher, watch.
# The first to create "decided" decides, so that the last second cannot go both ways. "restored" says what the host has done.
# include protect/undo/packet-filter.sh
export LC_ALL=C PATH="$PATH:/usr/sbin:/sbin"
client=${SSH_CONNECTION%% *} server=${SSH_CONNECTION#* * }
port=${server#* } server=${server% *}
case $client in *:*) family=-6 ;; *) family=-4 ;; esac
network_files='etc/network/interfaces etc/network/interfaces.d etc/netplan etc/systemd/network
  etc/NetworkManager/system-connections etc/sysconfig/network-scripts'
filter_files='etc/nftables.conf etc/nftables.d etc/nftables etc/sysconfig/nftables.conf etc/iptables etc/sysconfig/iptables
  etc/sysconfig/ip6tables etc/ufw etc/default/ufw etc/firewalld etc/ferm'
sshd_files='etc/ssh/sshd_config etc/ssh/sshd_config.d etc/default/ssh etc/sysconfig/sshd
  etc/systemd/system/ssh.socket.d etc/systemd/system/ssh.service.d etc/systemd/system/sshd.service.d'
# Prints the device towards the client, its MTU and state, and the route. Other links and routes belong to a release.
way() {
  route=$(ip -o route get "${client%\%*}" from "${server%\%*}") || return
  device=${route#* dev } device=${device%% *}
  link=$(ip -o link show dev "$device")
  mtu=${link#* mtu } route=${route%%\\*}
  case $link in *' master '*) state=master ;; *[\<,]UP[,\>]*) state=up ;; *) state=down ;; esac
  echo "$device ${mtu%% *} $state ${route%% uid *}"
} 2>/dev/null
