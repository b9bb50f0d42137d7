# title: unpack
# Arguments: destination, path of the archive if on the host or "url", options, mode, owner and group, excluded and
# included patterns, whether newer files are kept, then the options of the program.
#
# The archive is unpacked where nobody else can interfere, and its files are then moved: a file that
# another user can replace must not be written, and its mode not changed.

# include remote/enter.sh
# include remote/place.sh
# include remote/merge.sh
# include remote/untar.sh
# include unarchive-functions.sh
met() {
  directory=${1#/proc/self/fd/4/}
  [ -z "$directory" ] || [ "$have_other_permissions" ] || return 0
  if [ "$dirs" ] && { grep -qxF -e "$directory" -e "./$directory" </proc/self/fd/4/../names ||
    { [ "$owner$mode" ] && grep -qxF -e "${directory%/}" </proc/self/fd/4/../top; }; }; then
    new_owner=$(stat -c %u:%g "$1." 4<&4) || exit
    new_mode=$(stat -c %a "$1." 4<&4) || exit
    if [ -z "$directory" ] && [ "$keeps_dest" ]; then
      [ -z "$owner" ] || chown -- "$owner" . || exit
      [ -z "$mode" ] || chmod -- "$new_mode" . || exit
      return 0
    fi
    [ "$new_owner" = "$(stat -c %u:%g .)" ] || chown -- "$new_owner" . || exit
    chmod -- "$new_mode" . || exit
  fi
}
dest=$1 archive=$2 options=$3 mode=$4 owner=$5 exclude=$6 include=$7 newer=$8 dirs=yes
shift 8
for option; do [ "$option" != --no-overwrite-dir ] || dirs=; done
visit "$dest"
exec 6<.
# It may be a home directory or /tmp, so it gets only the permissions that the task names.
keeps_dest=
is_fresh || keeps_dest=$(stat -c %a .) || exit
scratch
if [ -z "$archive" ]; then
  untar -xf || exit
  archive=../archive
elif [ "$archive" = url ]; then
  # include host/net/download.sh
  fetch >archive || no "nothing was downloaded from $PLUMB_URL"
  archive=../archive
  # Some servers declare a .tar.gz to be an encoded .tar: the checksum then shows which is meant.
  if is_gzip && ! { [ "$PLUMB_SUM" ] && has_checksum archive; }; then gzip -dc <archive >decoded && mv -f decoded archive || exit; fi
fi
mkdir files && cd files || exit
[ -z "$PLUMB_SUM" ] || has_checksum "$archive" || no "the archive has the $PLUMB_SUM $actual, not $PLUMB_DIGEST; nothing was unpacked"
digest=$(sha256sum -- "$archive") || exit
unfinished "$dest" "$PLUMB_CREATES" "$options" || exit
list "$dest" "${digest%% *}" "$options" || exit
set -f
space=$IFS
IFS='
'
if { tar -tf "$archive" >../names 2>../error && [ -s ../names ]; } || { is_tar "$archive" && [ "$compression" ] && set -- "$compression" "$@"; }; then
  for pattern in $exclude; do set -- "$@" "--exclude=$pattern"; done
  # BusyBox prints the names that it writes; GNU tar must be asked to.
  show_names=--show-transformed-names
  if tar --help 2>&1 | grep -q -e "$show_names"; then set -- "$show_names" --quoting-style=literal "$@"; fi
  # shellcheck disable=SC2086 # split on purpose
  tar -xvf "$archive" "$@" -- $include >../names || exit
# Without UTF-8 in its locale, unzip writes an accent as #U00e9.
elif LC_ALL=C.UTF-8 unzip -Z1 "$archive" >../names 2>>../error; then
  # shellcheck disable=SC2086 # split on purpose
  set -- "$@" "$archive" $include
  # shellcheck disable=SC2086 # split on purpose
  [ -z "$exclude" ] || set -- "$@" -x $exclude
  LC_ALL=C.UTF-8 unzip -o -q "$@" || exit
elif gzip -t <"$archive" 2>/dev/null; then
  no "the file is compressed with gzip, but holds no tar archive; to decompress a single file, run gunzip in a command with \"creates\""
else
  cat ../error >&2
  no "the file is no tar or zip archive, or it is empty"
fi
cat ../names >../members || exit
# A directory on the way to an included entry need not be an entry.
sed -n 's|^\([^./][^/]*\)/.*|\1|p' ../names | sort -u >../top || exit
cat ../top >>../names
# The tree is searched, because the names lack implied directories and depend on the options.
top=1
if grep -qxF ./ ../names; then top=0; fi
[ -z "$keeps_dest" ] || { chmod ug-s . && chmod -- "$keeps_dest" .; } || exit
[ -z "$newer" ] ||
  find . -type f -exec sh -c 'for file; do if [ "../../$file" -nt "$file" ]; then rm -f -- "$file" || exit; fi; done' sh {} + || exit
find . -type f -exec sha256sum -- {} + >../list && find . -mindepth 1 ! -type f -print0 >../others || exit
[ -z "$owner" ] || find . -mindepth $top -exec chown -h -- "$owner" {} + || exit
[ -z "$mode" ] || find . -mindepth $top -depth ! -type l -exec chmod -- "$mode" {} + || exit
# shellcheck disable=SC2086 # split on purpose
[ -z "$PLUMB_LABEL" ] || [ ! -e /sys/fs/selinux/enforce ] || chcon -hR $PLUMB_LABEL -- . || exit
# A type that the task names stays.
case $PLUMB_LABEL in *-t*) set_label() { :; } ;; esac
# Without a mode or an owner, later tasks are free to set those.
if [ "$PLUMB_ATTRIBUTES" ]; then find . -mindepth 1 -print0; else find . -type l -print0; fi >../entries || exit
# Only root can move a directory that is not writable. It gets its mode back after the move.
if [ "$(id -u)" != 0 ]; then
  find . -type d ! -perm -700 ! -path "*$IFS*" -exec stat -c '%a %n' {} ';' -exec chmod u+rwx {} ';' || exit
fi >../modes
while IFS= read -r mode_and_path; do
  [ "${mode_and_path#* }" != . ] || [ -z "$keeps_dest" ] || [ "$mode" ] || continue
  if [ "$dirs" ] || [ ! -d "../../${mode_and_path#* }" ]; then printf '%s\n' "$mode_and_path"; fi
done <../modes >../locked
set +f
IFS=$space
# Reading a file costs far less than replacing it. Those that the destination has already are dropped.
in_dest() ( cd -P /proc/self/fd/6 && xargs -0 -r "$@" 2>/dev/null )
twice() { LC_ALL=C sort | LC_ALL=C uniq -d; }
case $keeps_dest:${PLUMB_LABEL:+selinux}$options in :* | *xattr* | *acl* | *selinux*) ;; *)
  state='%h %f %u %g %Y %s %n'
  find . -type f -links 1 ! -path '*[[:cntrl:]\\]*' -print0 >../regular &&
    { xargs -0 -r stat -c "$state" -- <../regular; in_dest stat -c "$state" -- <../regular; } | twice | cut -d ' ' -f 7- | tr '\n' '\0' |
    { cat ../list; in_dest sha256sum --; } | twice | cut -c 67- | tr '\n' '\0' | xargs -0 -r rm -f -- ;;
esac
exec 4<.
cd -P /proc/self/fd/6 || exit
( umask 077; make_state "$state_dir" && true >"$moving" ) || exit
sync -- "$moving" 2>/dev/null
# One comparison spares five processes for each directory.
permissions() { (cd -P /proc/self/fd/4 && find . -mindepth 1 -type d -print0) | xargs -0 -r stat -c '%f %u %g %n' -- 2>/dev/null; }
have_other_permissions=$({ (cd -P /proc/self/fd/4 && permissions); echo /; permissions; } |
  awk '$0 == "/" { is_old = 1 } !is_old { new[$0] } is_old && $0 != "/" && !($0 in new) { print "yes"; exit }') || have_other_permissions=yes
merge /proc/self/fd/4/
LC_ALL=C sort -r -k 2 </proc/self/fd/4/../locked | while IFS= read -r mode_and_path; do
  ( visit "$dest/${mode_and_path#* }" && chmod -- "${mode_and_path%% *}" . ) || exit
done || exit
umask 077
cat </proc/self/fd/4/../others >"$listing.others" || exit
cat </proc/self/fd/4/../members >"$listing.names" && cat </proc/self/fd/4/../list >"$listing.new" && mv -f -- "$listing.new" "$listing" || exit
cat </proc/self/fd/4/../entries >"$listing.entries" && attributes >"$listing.attributes" || exit
seal >"$listing.format" || exit
[ -z "$PLUMB_URL" ] || { list "$dest" "$PLUMB_URL" "$options" && true >"$listing.url"; } || exit
[ -z "$PLUMB_SUM" ] || { list "$dest" "$PLUMB_CHECKSUM" "$options" && echo "${digest%% *} $PLUMB_DIGEST" >"$listing.checksum"; } || exit
rm -f -- "$moving"
