# Arguments: an empty word, the lines of the files and trees that the playbook declares, then the pending files.
# sshd takes the first value of a setting, and its command line comes first. It works with a setting that has no effect.
declared=${2-}
shift $(($# < 2 ? $# : 2))
# The unit of sshd creates that directory, and may not have run yet.
[ -d /run/sshd ] || mkdir -m 755 /run/sshd
sshd=$(command -v sshd) || exit 127
"$sshd" -t || exit
effective=$("$sshd" -T 2>/dev/null | sort -u)
for file; do
  [ -f "$file" ] || continue
  while read -r keyword value || [ -n "$keyword" ]; do
    case $keyword in
      [Mm][Aa][Tt][Cc][Hh]) break ;;
      '' | \#* | [Ii][Nn][Cc][Ll][Uu][Dd][Ee]) continue ;;
    esac
    # A drop-in is meant to override what the package has set.
    case $file in /etc/ssh/sshd_config) ! grep -qsxF -- "$keyword $value" /usr/share/openssh/sshd_config || continue ;; esac
    first=$("$sshd" -T -o "$keyword $value" 2>/dev/null </dev/null) || continue
    [ "$(printf '%s\n' "$first" | sort -u)" != "$effective" ] || continue
    winner=$(grep -sil -- "^[[:space:]]*${keyword%%=*}[[:space:]=]" /etc/ssh/sshd_config.d/*.conf /etc/ssh/sshd_config | head -n 1)
    # The playbook may override one of its files with another on purpose.
    case " $* " in *" $winner "*) continue ;; esac
    ! printf '%s\n' "$declared" | grep -qxF -e "$winner" -e "${winner%/*}" -e /etc/ssh || continue
    echo "$file: \"$keyword $value\" has no effect, because sshd reads $winner first"
  done <"$file"
done
exit 0
