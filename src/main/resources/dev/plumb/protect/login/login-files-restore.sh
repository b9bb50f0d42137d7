# title: restore the login files of
# usage: USER <OUTPUT OF login-files-save.sh
# New files of PAM stay, because they belong to other services.
# include remote/cleanup.sh
temporary /run || exit
while IFS= read -r line && [ "$line" != files ]; do printf '%s\n' "$line"; done >"$_tmp/account"
cd / || exit
# put_back FILE TYPE MODE OWNER. Neither sshd nor sudo reads a name with the suffix of the new file.
put_back() {
  new=$1.plumb
  mkdir -p -- "${1%/*}" && rm -f -- "$new" || return
  case $2 in
    4???) { [ -d "$1" ] || { rm -f -- "$1" && mkdir -- "$1"; }; } && chown -- "$4" "$1" && chmod -- "$3" "$1" ;;
    8???) (umask 077 && set -C && base64 -d <"$_tmp/content" >"$new") && chmod -- "$3" "$new" && chown -h -- "$4" "$new" && mv -fT -- "$new" "$1" ;;
    a???) ln -s -- "$(base64 -d <"$_tmp/content")" "$new" && chown -h -- "$4" "$new" && mv -fT -- "$new" "$1" ;;
  esac
}
status=0
while IFS= read -r entry; do
  file=${entry#* * * }
  printf '%s\n' "$file" >&3
  while IFS= read -r line && [ "$line" != . ]; do printf '%s\n' "$line"; done >"$_tmp/content"
  # Without its end, the copy is incomplete: files that it lacks are not new.
  [ "$line" = . ] || exit 1
  # shellcheck disable=SC2086 # three words
  put_back "$file" ${entry%" $file"} || status=1
done 3>"$_tmp/names"
[ -s "$_tmp/names" ] || exit 1
for file in etc/ssh/sshd_config.d/* etc/sudoers.d/*; do
  grep -qxF -- "$file" "$_tmp/names" || rm -f "$file"
done
for file in etc/doas.d/* etc/polkit-1/rules.d/*; do
  ! grep -qxF "${file%/*}" "$_tmp/names" || grep -qxF -- "$file" "$_tmp/names" || rm -f "$file"
done
restorecon -f "$_tmp/names"
# restore_group USER NAME GID MEMBERS: a group that has the number and the members was renamed.
restore_group() {
  getent group "$2" && return
  now=$(getent group "$3")
  case ,${now##*:}, in
  *,"$1",*) groupmod -n "$2" -- "${now%%:*}" ;;
  *) { groupadd -g "$3" -- "$2" || groupadd -- "$2"; } && gpasswd -M "$4" -- "$2" ;;
  esac
}
groups='' primary=''
while read -r kind value; do
  case $kind in
  shell) usermod -s "$value" -- "$1" ;;
  primary) primary=$value ;;
  group)
    name=${value%%:*} value=${value#*:}
    restore_group "$1" "$name" "${value%%:*}" "${value#*:}"
    groups=${groups:+$groups,}$name
    ;;
  shadow)
    printf '%s\n' "$value" >"$_tmp/entry"
    IFS=: read -r name hash changed min max warn inactive expires _ <"$_tmp/entry"
    getent shadow "$name" | cmp -s - "$_tmp/entry" && continue
    printf '%s:%s\n' "$name" "$hash" | chpasswd -e
    chage -d "${changed:--1}" -m "${min:--1}" -M "${max:--1}" -W "${warn:--1}" -I "${inactive:--1}" -E "${expires:--1}" -- "$name"
    ;;
  esac
done <"$_tmp/account"
if [ "$primary" ]; then
  usermod -g "$primary" -- "$1"
  usermod -G "$groups" -- "$1"
fi
# include restart-sshd.sh
exit $status
