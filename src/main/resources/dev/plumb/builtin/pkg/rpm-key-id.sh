# Sets "$found" to the names that rpm has for the key: the last eight digits of its fingerprint
# or, since rpm 6, all of them. The id of a key of version 6 is the start of its fingerprint.

k=$1
case $k in
  */*)
# include gpg-functions.sh
    case $k in /*) cat -- "$k" ;; *) curl -fsSL -- "$k" ;; esac >"$d/key" || exit 2
    k=$(prints "$d/key" | head -n 1)
    [ "$k" ] || { echo "no key could be read from $1" >&2; exit 2; } ;;
esac
k=$(printf '%s' "${k#0[xX]}" | tr -d ' ' | tr A-F a-f)
a=$(rpm -qa 'gpg-pubkey*') || exit 2
found=
for p in $a; do
  v=${p#gpg-pubkey-}
  v=${v%%-*}
  case ${#v}:${#k} in
    *:[0-7]) continue ;;
    8:*) case $k in *"$v") ;; *) continue ;; esac ;;
    64:*) case $v in "$k"*) ;; *) continue ;; esac ;;
    *) case $v in *"$k") ;; *) continue ;; esac ;;
  esac
  case " $found " in *" $v "*) ;; *) found="$found $v" ;; esac
done
