# title: install from the input in
# Installs nothing of a truncated stream. The certificate comes last: a key without it counts as
# absent. Files are staged in the directory, which only root can write to.

dir=$1 name=$2 owner=$3
pem=$(cat) || exit
part() { printf '%s\n' "$pem" | sed -n "/^-----BEGIN .*$1-----/,/^-----END /p"; }
put() {
  # A new time on the same content would restart the programs that read the file.
  if [ ! -h "$dir/$name.$2" ] && [ "$(part "$1")" = "$(sed -n '/^-----BEGIN /,/^-----END /p' "$dir/$name.$2" 2>/dev/null)" ]; then
    chown -- "$3" "$dir/$name.$2" && chmod "$4" "$dir/$name.$2"
    return
  fi
  rm -f -- "$dir/.new" && part "$1" >"$dir/.new" && chown -- "$3" "$dir/.new" && chmod "$4" "$dir/.new" &&
    sync -- "$dir/.new" && mv -fT -- "$dir/.new" "$dir/$name.$2"
}
public=$(part CERTIFICATE | openssl x509 -noout -pubkey) || exit
[ -z "$owner" ] || [ "$public" = "$(part 'PRIVATE KEY' | openssl pkey -pubout)" ] ||
  { echo "the key does not belong to the certificate" >&2; exit 1; }
umask 022 && mkdir -p -- "$dir" && chown root -- "$dir" && chmod 755 -- "$dir" && umask 077 || exit
[ -z "$owner" ] || put 'PRIVATE KEY' key "$owner" 600 || exit
put CERTIFICATE crt root 644
