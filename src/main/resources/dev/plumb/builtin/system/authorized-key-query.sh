# title: authorized keys

# include remote/enter.sh
# include host/files/exists.sh
e=$(getent passwd -- "$1")
case $? in 0) ;; 2) exit 0 ;; *) exit 2 ;; esac
g=${e#*:*:*:} g=${g%%:*} h=${e%:*} h=${h##*:}
p=${2:-$h/.ssh/authorized_keys}
if exists "${p%/*}"; then d=true; else d=false; fi
printf '%s\n%s\n%s\n' "$p" "$g" "$d"
exists "$p" || exit 0
contents "$p"
