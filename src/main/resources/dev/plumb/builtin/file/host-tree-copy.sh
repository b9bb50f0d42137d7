# title: copy a directory
# tar itself enters the directories, so nobody can exchange one for a link meanwhile. The copy is
# made where nobody else can interfere.

# include remote/enter.sh
# include remote/copy-tree.sh
# include remote/place.sh
# include remote/merge.sh
own() { [ -z "$owner$group" ] || chown "$@" -- "$owner${group:+:$group}" . || exit; }
links=
# shellcheck disable=SC2154 # set by the caller
visit "$source"
if [ "$follow" ]; then
  if mine && alone; then links=-h
  elif [ "$(find . -type l | head -n 1)" ]; then
    no "$source has symbolic links, and other users can write to it, so they are not followed; to copy the links themselves, remove local_follow: true"
  fi
fi
exec 7<.
# shellcheck disable=SC2154 # set by the caller
visit "$root" own
exec 6<.
scratch
mkdir files && cd files || exit
if ! command -v tar >/dev/null && (cd -P /proc/self/fd/7 && mine && alone); then
  # cp uses paths, so it needs a tree in which nobody else can exchange a directory.
  preserve=--preserve=mode,timestamps,links
  if [ "$links" ]; then cp -RL "$preserve" -- /proc/self/fd/7/. .; else copy_tree "$preserve" /proc/self/fd/7/. .; fi 7<&7 || exit
else
  { ( cd -P /proc/self/fd/7 && tar -cf - $links . ) && : >../complete; } | tar -xopf - || exit
  [ -e ../complete ] || exit 1
fi
own -hR
[ -z "$file_mode" ] || find . -type f -exec chmod -- "$file_mode" {} + || exit
[ -z "$directory_mode" ] || find . -mindepth 1 -depth -type d -exec chmod -- "$directory_mode" {} + || exit
if [ -z "$force" ]; then
  find . ! -type d | while IFS= read -r file; do
    if [ -e "/proc/self/fd/6/$file" ] || [ -L "/proc/self/fd/6/$file" ]; then rm -f -- "$file"; fi
  done 6<&6
fi
exec 4<.
cd -P /proc/self/fd/6 || exit
merge /proc/self/fd/4/
own -hR
[ -z "$mode" ] || chmod -- "$mode" .
