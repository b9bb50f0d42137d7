# runs after way-in.sh
# Defines a function for each part of the way in, which restores that part if it has changed, and says so on descriptor 3.
sums() { find "$@" -type f -exec cksum {} + -o -type l -exec echo link - {} \; ; } 2>/dev/null
# Arguments: paths below /. Sets $changed to the files among them that differ from their copies.
compare() { changed=$({ (cd / && sums "$@"); (cd files && sums "$@"); } | sort | uniq -u | cut -d ' ' -f 3- | sort -u); }
put_back() {
  printf '%s\n' "$changed" | while IFS= read -r file; do
    if [ -z "$file" ]; then
      continue
    elif [ -e "files/$file" ] || [ -h "files/$file" ]; then
      # In place, because the disk may be full.
      if [ -h "/$file" ] || [ -h "files/$file" ]; then rm -f "/$file"; fi
      mkdir -p "/${file%/*}" && cp -a "files/$file" "/$file"
    else
      rm -f "/$file"
    fi && printf '    /%s\n' "$file" >&3
  done
}
quietly() { timeout 60 "$@" 3>&-; }
has_way() { [ "$(way)" = "$(cat network)" ]; }
# Prints the lines of its input that a file lacks.
without() { sed 's/ linkdown//; s/ expires [^ ]*//; s/\\//g; s/ *$//' | grep -vxF -f "$1"; }
# For what commands have changed, and what a manager has not brought back.
# shellcheck disable=SC2086 # each line is the words of a command
load_network() {
  [ "$state" = master ] || ip link set dev "$own" nomaster
  ip link set dev "$own" mtu "$own_mtu" up
  awk '{ print $4 }' addresses >wanted
  ip $family -o address show dev "$own" | awk '{ print $4 }' | without wanted | while read -r each; do ip address del "$each" dev "$own"; done
  while read -r each; do ip address add "$each" dev "$own"; done <wanted
  without /dev/null <rules >wanted
  ip $family rule show | without wanted | while IFS=: read -r priority each; do ip $family rule del priority "$priority" $each; done
  without /dev/null <routes >wanted
  ip $family -o route show table all match "$client" | without wanted | while read -r each; do ip $family route del $each; done
  # A gateway needs its direct route first.
  { grep -v ' via ' wanted; grep ' via ' wanted; } | grep -v ' table local' | grep -F " dev $own" | while read -r each; do ip $family route add $each; done
}
# shellcheck disable=SC2086 # lists of paths
restore_network() {
  if ! read -r own own_mtu own_state _ <network || has_way; then return; fi
  echo 'its network settings' >&3
  compare $network_files
  put_back
  case $changed in *etc/netplan/*) quietly netplan apply ;; esac
  case $changed in *etc/systemd/network/*) quietly networkctl reload && quietly networkctl reconfigure "$own" ;; esac
  case $changed in *etc/NetworkManager/* | *etc/sysconfig/*) quietly nmcli connection reload && quietly nmcli connection up ifname "$own" ;; esac
  case $changed in *etc/network/*)
    quietly ifdown --force "$own"
    ip $family address flush dev "$own" scope global
    quietly systemctl restart networking || quietly ifup -a
    quietly ifup "$own"
    ;;
  esac
  for _ in 1 2 3 4 5 6 7 8 9 10; do [ "$changed" ] && ! has_way && sleep 1 || break; done
  has_way || { state=$own_state; load_network; }
}
has_rules() { [ ! -e "dump.$1" ] || [ "$(filter_rules "$1" | inbound "$1")" = "$(inbound "$1" <"dump.$1")" ]; }
# shellcheck disable=SC2086 # a list of paths
restore_filter() {
  if has_rules nft && has_rules iptables && has_rules ip6tables; then return; fi
  echo 'its packet filter' >&3
  grep -qs ^ENABLED=yes files/etc/ufw/ufw.conf || ! grep -qs ^ENABLED=yes /etc/ufw/ufw.conf || quietly ufw disable
  grep -qs '^table inet firewalld' dump.nft || ! firewall-cmd --state || quietly systemctl disable --now firewalld
  # These two cannot do without the files of their package.
  paths=
  for path in $filter_files; do
    case $path in *ufw | *firewalld) [ -e "files/$path" ] || continue ;; esac
    paths="$paths $path"
  done
  compare $paths
  put_back
  ! grep -qs ^ENABLED=yes /etc/ufw/ufw.conf || quietly ufw reload
  ! firewall-cmd --state || quietly firewall-cmd --reload
  for program in nft iptables ip6tables; do has_rules $program || inbound $program <dump.$program | load_rules $program; done
}
# shellcheck disable=SC2086 # a list of paths
restore_sshd() {
  compare $sshd_files
  [ "$changed" ] || ! grep -qs "$(printf ':%04X 0*:0000 0A ' "$port")" /proc/net/tcp /proc/net/tcp6 || return
  echo 'sshd' >&3
  put_back
  {
    systemctl daemon-reload
    # include restart-sshd.sh
  } 3>&-
}
