# title: create home directory of

# include remote/enter.sh
# include remote/copy-tree.sh
# include unfinished-user-functions.sh
IFS=: read -r _ _ uid gid _ home _ <<E
$(getent passwd "$1")
E
[ "$home" ] || no "the user $1 has no home directory"
[ ! -e "$home" ] || exit 0
mode=$(mode_for "$(setting UMASK)") noted=
[ -e "$note" ] || { noted=yes && begin - "$mode"; }
visit "$(dirname -- "$home")" :
entry_name=$(basename -- "$home")
( umask 077; mkdir -- "./$entry_name" ) || exit
into "$entry_name"
[ -O . ] && [ -z "$(ls -A)" ] || swapped "$home"
set -e
[ ! -d "$2" ] || copy_tree -P "$2/." .
(cd -P .. && set_label "./$entry_name")
chmod "$mode" .
chown -R "$uid:$gid" .
[ -z "$noted" ] || rm -f "$note"
