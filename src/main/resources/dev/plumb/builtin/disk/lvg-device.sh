# title: device

# include host/files/exists.sh
exists "$1" || exit 0
r=$(readlink -f -- "$1") || exit 3
case $r in /dev/dm-*) r=/dev/mapper/$(cat "/sys/block/${r#/dev/}/dm/name") || exit 3 ;; esac
printf '%s\n' "$r"
t=$(blkid -p -o export -- "$1")
case $? in
  0) printf '%s\n' "$t" | sed -n 's/^TYPE=//p;s/^PTTYPE=.*/partitions/p' | head -n 1 ;;
  2) head -c 1 -- "$1" >/dev/null ;;
  *) exit 3 ;;
esac
