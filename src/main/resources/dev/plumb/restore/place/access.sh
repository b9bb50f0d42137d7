# title: list accounts, members, keys and jobs:
# usage: [accounts | sudo | group:NAME | keys:USER | crontab:USER | crontab:/etc/crontab]...
# Prints sections. A heading has the kind, a time of change and names; each line of the content begins with a space.
# The user * stands for all that have keys or a crontab.
section() { printf '%s %s %s\n' "$1" "$(stat -L -c %Y -- "$2" 2>/dev/null || echo 0)" "$3"; }
problem() { printf 'problem 0 %s\n' "$1"; }
content() { awk '{ print " " $0 }'; }

missing() { printf 'no-%s 0 %s\n' "$1" "$2"; }
# settings DEPTH FILE...: prints the values of AuthorizedKeysFile, also from included files and Match blocks.
settings() (
  depth=$1
  shift
  for config; do
    [ "$depth" -lt 8 ] && [ -f "$config" ] && [ -r "$config" ] || continue
    awk 'match(tolower($0), /^[ \t]*(authorizedkeysfile|include)[ \t=]+/) {
      kind = tolower($1) ~ /^include/ ? "include" : "keys"; rest = substr($0, RLENGTH + 1) " "; word = quote = ""
      for (i = 1; i <= length(rest); i++) {
        c = substr(rest, i, 1)
        if (c == "\\" && substr(rest, i + 1, 1) ~ /["\047\\ ]/) word = word substr(rest, ++i, 1)
        else if (c == quote) quote = ""
        else if (quote == "" && c ~ /["\047]/) quote = c
        else if (quote == "" && word == "" && c == "#") break
        else if (quote != "" || c !~ /[ \t\r]/) word = word c
        else if (word != "") { print kind, word; word = "" }
      }
    }' "$config" | while IFS=' ' read -r kind word; do
      # shellcheck disable=SC2086 # It is a pattern.
      case $kind:$word in
        keys:none) ;;
        keys:*) printf '%s\n' "$word" ;;
        include:/*) (IFS=; settings $((depth + 1)) $word) ;;
        *) (IFS=; settings $((depth + 1)) /etc/ssh/$word) ;;
      esac
    done
  done
)
# expand PATTERN USER UID HOME: sets pattern to the path with sshd's tokens replaced.
expand() {
  rest=$1 pattern=
  while [ "$rest" != "${rest#*%}" ]; do
    pattern=$pattern${rest%%%*} rest=${rest#*%}
    case $rest in u*) pattern=$pattern$2 ;; U*) pattern=$pattern$3 ;; h*) pattern=$pattern$4 ;; *) pattern=$pattern% ;; esac
    rest=${rest#?}
  done
  pattern=$pattern$rest
  case $pattern in /*) ;; *) pattern=$4/${pattern#\~/} ;; esac
}
# keys USER UID HOME
keys() {
  # The main file may be unreadable, or below /usr, where it includes the same directory.
  [ "$key_files" ] || key_files=$({ printf '%s\n' .ssh/authorized_keys .ssh/authorized_keys2; settings 0 /etc/ssh/sshd_config /etc/ssh/sshd_config.d/*.conf; } | awk '!seen[$0]++')
  while IFS= read -r written; do
    expand "$written" "$@"
    # One file can serve all users, and so plumb's login.
    case $written in *%[uUh]* | [!/]*) kind=keys ;; *) kind=shared ;; esac
    IFS=
    for file in $pattern; do
      case $file in *[[:cntrl:]]*) problem "a file with keys of $1 has a control character in its name"; continue ;; esac
      if [ -f "$file" ] && [ -r "$file" ]; then section "$kind" "$file" "$1:$file"; head -c 4000000 -- "$file" | content
      elif [ -f "$file" ] || { [ -d "$3" ] && [ ! -x "$3" ]; } || { [ -d "${file%/*}" ] && [ ! -x "${file%/*}" ]; }; then problem "the keys of $1 cannot be read"; fi
    done
    unset IFS
  done <<END
$key_files
END
}
local_group() { while IFS= read -r line; do [ "${line%%:*}" != "$1" ] || printf ' %s\n' "$line"; done </etc/group; }
# table USER
table() {
  command -v crontab >/dev/null || return 0
  for spool in $spools; do [ ! -f "$spool/$1" ] || break; done
  # With cron.allow, Debian's crontab refuses even root the table of a user who is not listed.
  if [ "$1" = "$self" ]; then lines=$(crontab -l 2>&1); else lines=$(crontab -u "$1" -l 2>&1); fi || { [ -r "$spool/$1" ] && lines=$(cat -- "$spool/$1"); } || {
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
    group:*) entry=$(getent group -- "$name"); case $? in 0) section group /etc/group "$entry"; local_group "${entry%%:*}" ;; 2) missing group "$name" ;; *) problem "the group $name cannot be read" ;; esac ;;
    'keys:*') while IFS=: read -r user _ uid _ _ home _; do keys "$user" "$uid" "$home"; done </etc/passwd ;;
    keys:*) entry=$(getent passwd -- "$name"); case $? in 0) entry=${entry%:*} uid=${entry#*:*:}; keys "$name" "${uid%%:*}" "${entry##*:}" ;; 2) missing user "$name" ;; *) problem "the account $name cannot be read" ;; esac ;;
    'crontab:*')
      table "$self"
      for folder in $spools; do for path in "$folder"/*; do [ ! -f "$path" ] || [ "${path##*/}" = "$self" ] || table "${path##*/}"; done; done ;;
    crontab:/etc/crontab) if [ -r "$name" ]; then section table "$name" "root:$name"; content <"$name"; elif [ -e "$name" ]; then problem "$name cannot be read"; fi ;;
    crontab:*) getent passwd -- "$name" >/dev/null; [ $? != 2 ] || missing user "$name"; table "$name" ;;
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
