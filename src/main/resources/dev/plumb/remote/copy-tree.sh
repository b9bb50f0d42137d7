# copy_tree OPTION FROM TO: as "cp -R OPTION", where TO is the copy itself or, for "DIRECTORY/.", gets the contents.
# cp gets no symbolic link: that of uutils changes the mode of what a copied link leads to.
copy_tree() (
  if [ -L "$2" ]; then
    link_text=$(readlink -- "$2" && echo .) && ln -s -- "${link_text%??}" "$3" || exit
  elif [ ! -d "$2" ] || [ -z "$(find "$2" -type l 2>/dev/null | head -n 1)" ]; then
    exec cp -R "$1" -- "$2" "$3"
  else
    [ -d "$3" ] || mkdir -- "$3" || exit
    set +f
    for tree_entry in "$2"/* "$2"/.[!.]* "$2"/..?*; do
      [ -e "$tree_entry" ] || [ -L "$tree_entry" ] || continue
      copy_tree "$1" "$tree_entry" "$3/${tree_entry##*/}" || exit
    done
    [ "$3" = . ] || { chmod -- "$(stat -c %a -- "$2")" "$3" && touch -r "$2" -- "$3"; } || exit
  fi
  [ "$1" != -a ] || chown -h -- "$(stat -c %u:%g -- "$2")" "$3"
)
