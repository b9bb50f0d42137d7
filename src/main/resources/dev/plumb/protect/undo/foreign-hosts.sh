# title: look for other machines among
# usage: ADDRESS_OF_THE_LOGIN NAME...
# Prints each name that does not lead to this host. Behind NAT, no interface has the address of the login.
command -v getent >/dev/null || exit
addresses() {
  printf '%s\n' "$1"
  case $1 in *:*) ;; *[!0-9.]*) getent ahosts "$1" | cut -d' ' -f1 ;; esac
}
own=$(addresses "$1"; { ip -o address | awk '{ print $4 }' | cut -d/ -f1; hostname -I | tr ' ' '\n'; } 2>/dev/null)
shift
for name; do
  found=$(addresses "$name")
  printf '%s\n' "$found" | grep -Eqx '127\.[0-9.]+|0\.0\.0\.0|::1?|localhost' ||
    printf '%s\n' "$found" | grep -Fqx -e "$own" || printf '%s\n' "$name"
done
