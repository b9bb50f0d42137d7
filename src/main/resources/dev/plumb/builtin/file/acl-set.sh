# title: setfacl
# Arguments: two words of setfacl, path.

# include remote/enter.sh
tree() {
  setfacl "$@" -- . || exit
  for entry_name in * .[!.]* ..?*; do
    if [ -L "./$entry_name" ]; then continue
    elif [ -d "./$entry_name" ]; then ( into "$entry_name"; tree "$@" ) || exit
    elif [ -f "./$entry_name" ]; then ( on setfacl -R "$@" -- ) || exit
    fi
  done
}
enter "$3" "$PLUMB_FOLLOW"
set -- ${PLUMB_MASK:+"$PLUMB_MASK"} "$1" "$2"
if [ -L "./$entry_name" ]; then no "$entry_path is a symbolic link, and the task does not follow it"
elif [ -d "./$entry_name" ] && [ "$PLUMB_RECURSE" ]; then
  into "$entry_name"
  if alone; then exec setfacl -R "$@" -- .; fi
  tree "$@"
elif mine; then exec setfacl "$@" -- "./$entry_name"
else on setfacl "$@" --; fi
