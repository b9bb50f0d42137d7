# title: list accounts, members, keys and jobs:
# usage: [accounts | sudo | group:NAME | keys:USER | crontab:USER]...
# Prints sections. A heading has the kind, a time of change and names; each line of the content begins with a space.
# The user * stands for all that have keys or a crontab.
section() { printf '%s %s %s\n' "$1" "$(stat -L -c %Y -- "$2" 2>/dev/null || echo 0)" "$3"; }
problem() { printf 'problem 0 %s\n' "$1"; }
content() { awk '{ print " " $0 }'; }

# keys USER HOME
keys() {
  [ "$key_files" ] || key_files=".ssh/authorized_keys .ssh/authorized_keys2 $(cat /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*.conf 2>/dev/null | awk 'tolower($1) == "authorizedkeysfile" { $1 = ""; print }')"
  for file in $key_files; do
    case $file in /* | %h*) ;; *) file=%h/$file ;; esac
    case $file in %h*) file=$2${file#%h} ;; esac
    case $file in *%u*) file=${file%%%u*}$1${file#*%u} ;; esac
    if [ -f "$file" ] && [ -r "$file" ]; then section keys "$file" "$1:$file"; head -c 4000000 -- "$file" | content
    elif [ -f "$file" ] || { [ -d "$2" ] && [ ! -x "$2" ]; } || { [ -d "${file%/*}" ] && [ ! -x "${file%/*}" ]; }; then problem "the keys of $1 cannot be read"; fi
  done
}

# table USER
table() {
  command -v crontab >/dev/null || return 0
  for spool in $spools; do [ ! -f "$spool/$1" ] || break; done
  if [ "$1" = "$self" ]; then lines=$(crontab -l 2>&1); else lines=$(crontab -u "$1" -l 2>&1); fi || {
    case $lines in 'no crontab for '* | *'No such file'* | *unknown) ;; *) problem "the crontab of $1 cannot be read" ;; esac
    return 0
  }
  section crontab "$spool/$1" "$1:$spool/$1"
  printf '%s\n' "$lines" | content
}

key_files='' spools='/var/spool/cron/crontabs /var/spool/cron /etc/crontabs' self=$(id -un)
printf 'now %s -\n' "$(date +%s)"
section accounts /etc/passwd -
content </etc/passwd || exit
for each; do
  name=${each#*:}
  case $each in
    accounts) [ ! -r /etc/login.defs ] || { section limits /etc/login.defs -; content </etc/login.defs | grep '^ UID_M'; } ;;
    group:*) entry=$(getent group -- "$name"); case $? in 0) section group /etc/group "$entry" ;; 2) ;; *) problem "the group $name cannot be read" ;; esac ;;
    'keys:*') while IFS=: read -r user _ _ _ _ home _; do keys "$user" "$home"; done </etc/passwd ;;
    keys:*) entry=$(getent passwd -- "$name"); case $? in 0) entry=${entry%:*}; keys "$name" "${entry##*:}" ;; 2) ;; *) problem "the account $name cannot be read" ;; esac ;;
    'crontab:*')
      table "$self"
      for folder in $spools; do for path in "$folder"/*; do [ ! -f "$path" ] || [ "${path##*/}" = "$self" ] || table "${path##*/}"; done; done ;;
    crontab:*) table "$name" ;;
    sudo)
      for file in /etc/sudoers.d/*; do
        case $file in *[[:cntrl:]]*) continue ;; esac
        [ -f "$file" ] && [ -r "$file" ] || continue
        printf 'sudo 0 %s\n' "$file"
        while IFS= read -r rule || [ "$rule" ]; do printf ' %s\n' "$rule"; done <"$file"
      done ;;
  esac
done
exit 0
