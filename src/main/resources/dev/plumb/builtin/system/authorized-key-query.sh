# title: authorized keys

# include remote/enter.sh
# include host/files/exists.sh
account=$(getent passwd -- "$1")
# With "absent", the file of a removed user is read too.
case $? in 0) ;; 2) [ "$2" ] && [ "$3" = absent ] || exit 0 ;; *) exit 2 ;; esac
gid=${account#*:*:*:} gid=${gid%%:*} home=${account%:*} home=${home##*:}
key_file=${2:-$home/.ssh/authorized_keys}
if exists "${key_file%/*}"; then has_directory=true; else has_directory=false; fi
printf '%s\n%s\n%s\n' "$key_file" "$gid" "$has_directory"
exists "$key_file" || exit 0
contents "$key_file"
