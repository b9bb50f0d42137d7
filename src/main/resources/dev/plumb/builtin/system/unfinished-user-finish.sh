# title: finish the creation of
# It only adds: the account may have been used since. A file of the skeleton is written again if it is
# missing or has only its beginning. The user does that, because root must not follow the user's links.

# include remote/enter.sh
# include unfinished-user-functions.sh
name=$1 skeleton=$2
read -r what mode ranges <"$note"
IFS=: read -r _ _ uid gid _ home _ <<E
$(getent passwd "$name")
E
has() { [ ! -e "$1" ] || cut -d: -f1 "$1" | grep -qxF -e "$name"; }
# shellcheck disable=SC2020
listed() { tr ':,' '\n\n' <"$1" | grep -cxF -e "$name"; }
add_range() {
  count=$(setting "SUB_$2_COUNT") first=$(setting "SUB_$2_MIN")
  count=${count:-65536} first=${first:-100000}
  ! has "/etc/$1" && [ "$count" != 0 ] || return 0
  while IFS=: read -r _ from size; do
    [ $((from + size)) -le "$first" ] || first=$((from + size))
  done <"/etc/$1"
  usermod "--add-${1}s" "$first-$((first + count - 1))" -- "$name"
}
if [ "$what" = account ]; then
  for database in passwd shadow group gshadow subuid subgid; do
    database=/etc/$database
    [ ! -e "$database.lock" ] || [ -d "/proc/$(tr -cd 0-9 <"$database.lock")" ] || rm -f "$database+" "$database.lock"
  done
  has /etc/shadow || { pwconv && usermod -p '!' -- "$name"; } || exit
  getent group "$gid" >/dev/null || groupadd -g "$gid" -- "$name" || exit
  [ ! -e /etc/gshadow ] || [ "$(listed /etc/gshadow)" -ge "$(listed /etc/group)" ] || grpconv || exit
  [ -z "$ranges" ] || { add_range subuid UID && add_range subgid GID; } || exit
fi
[ "${mode:--}" != - ] && [ -d "$home" ] || exit 0
visit "$home"
[ ! -O . ] || chown "$uid:$gid" . || exit
[ "$(stat -c %u .)" = "$uid" ] || exit 0
chmod "$mode" . || exit
[ -d "$skeleton" ] || exit 0
( cd -- "$skeleton" && find . -mindepth 1 ) | while IFS= read -r file; do
  if [ -L "$file" ] || [ ! -e "$file" ]; then
    [ "$(stat -c %u -- "$file" 2>/dev/null)" != "$uid" ] || continue
  elif [ -d "$file" ]; then
    ( visit "$home/$file"; [ ! -O . ] || chown "$uid:$gid" . ) || continue
  else
    [ -f "$file" ] && [ -f "$skeleton/$file" ] || continue
    head -c "$(stat -c %s -- "$file")" -- "$skeleton/$file" | cmp -s - "$file" || continue
  fi
  printf '%s\0' "$file"
done | tar -cf - -C "$skeleton" --no-recursion --null -T - | su -s /bin/sh "$name" -c 'cd && tar -xpf -'
