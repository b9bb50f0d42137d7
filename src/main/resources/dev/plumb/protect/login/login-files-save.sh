# title: login files of
# usage: USER OTHER_ACCOUNT PATH...
# Prints the lines of the account, the line "files", and each entry: "TYPE MODE OWNER PATH", its content in Base64, and a dot.
# Only root can restore them. tar would be shorter, but a minimal Red Hat has none.
[ "$(id -u)" = 0 ] || exit 0
user=$1 other=$2
shift 2
cd / && entry=$(getent passwd "$user") || exit
printf 'shell %s\n' "${entry##*:}"
# Root needs no way to root.
if [ "$(id -u -- "$user")" != 0 ]; then
  printf 'primary %s\n' "$(id -gn -- "$user")"
  while IFS=: read -r name _ gid members; do
    case ,$members, in *,"${entry%%:*}",*) printf 'group %s:%s:%s\n' "$name" "$gid" "$members" ;; esac
  done <etc/group
  [ ! -e etc/shadow ] || while IFS= read -r line; do
    case $line in "$user":* | "$other":*) printf 'shadow %s\n' "$line" ;; esac
  done <etc/shadow
fi
echo files
entry=${entry%:*}
keys=${entry##*:/}/.ssh/authorized_keys
set -- "$@" "$keys"
if [ -h "$keys" ] && keys=$(readlink -f -- "$keys"); then set -- "$@" "${keys#/}"; fi
for file; do
  shift
  [ ! -e "$file" ] || set -- "$@" "$file"
done
[ $# != 0 ] || exit 0
entries=$(find "$@" ! -path "$(printf '*\n*')" -exec stat -c '%f %a %u:%g %n' -- {} +) || exit
printf '%s\n' "$entries" | while IFS= read -r entry; do
  printf '%s\n' "$entry"
  case ${entry%% *} in
    8???) base64 <"${entry#* * * }" ;;
    a???) readlink -- "${entry#* * * }" | base64 ;;
  esac || exit
  echo .
done
