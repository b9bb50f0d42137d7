# title: password of
# Arguments: file, user.

# include host/files/exists.sh
is_file "$1" || { echo ABSENT; exit 0; }
h=
while IFS= read -r l || [ "$l" ]; do
  case $l in "$2":*) h=${l#*:}; break ;; esac
done <"$1" || exit 2
case $h in
  '') echo ABSENT; exit 0 ;;
  '$apr1$'*) k=-apr1 ;;
  '$1$'*) k=-1 ;;
  '$5$'*) k=-5 ;;
  '$6$'*) k=-6 ;;
  *) echo OTHER_PASSWORD; exit 0 ;;
esac
s=${h#?*\$} s=${s%%\$*}
n=$(openssl passwd "$k" -salt "$s" -stdin) || exit 2
if [ "$n" = "$h" ]; then echo PRESENT; else echo OTHER_PASSWORD; fi
