# title: setfacl
# Arguments: two words of setfacl, path.

# include remote/enter.sh
tree() {
  setfacl "$@" -- . || exit
  for a in * .[!.]* ..?*; do
    if [ -L "./$a" ]; then continue
    elif [ -d "./$a" ]; then ( into "$a"; tree "$@" ) || exit
    elif [ -f "./$a" ]; then ( on setfacl -R "$@" -- ) || exit
    fi
  done
}
enter "$3" "$PLUMB_FOLLOW"
set -- "$1" "$2"
if [ -L "./$a" ]; then no "$p is a symbolic link, and the task does not follow it"
elif [ -d "./$a" ] && [ "$PLUMB_RECURSE" ]; then
  into "$a"
  if alone; then exec setfacl -R "$@" -- .; fi
  tree "$@"
elif mine; then exec setfacl "$@" -- "./$a"
else on setfacl "$@" --; fi
