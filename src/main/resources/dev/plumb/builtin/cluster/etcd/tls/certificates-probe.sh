# title: certificates of etcd in
# The start of validity is not checked: the issuer's clock may be ahead.

# include host/files/exists.sh
[ "$(id -u)" = 0 ] || { echo "only root can read the keys of etcd (become: true)" >&2; exit 3; }
command -v openssl >/dev/null || exit 0
dir=$1 unit=$2 data=$3 seconds=$4
shift 4
echo openssl
# "openssl x509" would parse all CAs of the system at each start, which is most of its time.
export SSL_CERT_FILE=/dev/null
present() {
  exists "$dir/$1" || return 1
  cat -- "$dir/$1" >/dev/null || exit 3
}
paired() {
  public=$(openssl pkey -in "$dir/$1.key" -passin pass: -pubout 2>/dev/null) &&
    [ "$public" = "$(openssl x509 -in "$dir/$1.crt" -noout -pubkey 2>/dev/null)" ]
}
verified() { openssl verify -no_check_time -partial_chain -trusted "$dir/ca.crt" "$@" >/dev/null 2>&1; }
fault() {
  name=$1 purpose=$2
  shift 2
  present "$name.crt" && present "$name.key" || { echo "fault $name absent"; return; }
  paired "$name" || { echo "fault $name without its key"; return; }
  verified -purpose "$purpose" "$dir/$name.crt" || { echo "fault $name not valid for the CA"; return; }
  openssl x509 -in "$dir/$name.crt" -noout -checkend "$seconds" >/dev/null || { echo "fault $name expiring"; return; }
  for address in "$@"; do
    option=-verify_hostname
    [ "${address%%:*}" != IP ] || option=-verify_ip
    verified "$option" "${address#*:}" "$dir/$name.crt" || { echo "fault $name not valid for ${address#*:}"; return; }
  done
}
if present ca.crt && print=$(openssl x509 -in "$dir/ca.crt" -noout -sha256 -fingerprint 2>/dev/null); then
  echo "ca ${print#*=}"
  present ca.key && paired ca && echo "flag CA_KEY"
  openssl x509 -in "$dir/ca.crt" -noout -checkend 0 >/dev/null || echo "flag CA_EXPIRED"
  openssl x509 -in "$dir/ca.crt" -noout -checkend "$seconds" >/dev/null || echo "flag CA_EXPIRING"
fi
fault client sslclient
# A member rejects a peer whose packets come from an address that its certificate lacks. A new certificate gets every address that
# a route may choose. One that is in use without the CA's key cannot be replaced, and has proved itself.
if [ "$#" != 0 ] && command -v ip >/dev/null; then
  ip -o addr show scope global | awk '$2 !~ /^(docker|br-|cali|tunl|weave)/ { sub("/.*", "", $4); print "source " $4 }'
  if present ca.key || ! grep -qs '^ETCD_PEER_TRUSTED_CA_FILE=' "/etc/etcd/$unit.env"; then
    for address in "$@"; do
      case $address in IP:*.*) ;; *) continue ;; esac
      source=$(ip -4 route show match "${address#IP:}" scope link | sed -n 's/.* src \([^ ]*\).*/\1/p' | tail -n 1)
      [ -z "$source" ] || { echo "source $source"; set -- "$@" "IP:$source"; }
    done
  fi
fi
[ "$#" = 0 ] || fault "member-$unit" sslserver "$@"
for file in . ca.crt ca.key client.crt client.key "member-$unit.crt" "member-$unit.key"; do
  exists "$dir/$file" || continue
  mode=$(stat -L -c '%a %U' -- "$dir/$file") || exit 3
  echo "mode $file $mode"
done
exists "$data/member/wal" && echo "flag DATA"
if exists "/etc/etcd/$unit.env"; then
  settings=$(cat -- "/etc/etcd/$unit.env") || exit 3
  echo "$settings" | grep -qF "TRUSTED_CA_FILE=$dir/ca.crt" && echo "flag TRUSTS"
  echo "$settings" | sed -n 's/^ETCD_.*ADVERTISE_[A-Z]*_URLS=/urls /p'
  pid=$(systemctl show --property=MainPID --value -- "$unit.service") || exit 3
  [ "$pid" = 0 ] || echo "flag RUNNING"
fi
exit 0
