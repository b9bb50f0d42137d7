# title: remove packed files

# include remote/enter.sh
# include archive-refuse.sh
# include archive-pack.sh
# include archive-note.sh
if [ "$files" ] && [ ! -e "$note" ]; then
  ( umask 077; mkdir -p -- "${note%/*}" && find "$@" >"$note.new" && mv -f -- "$note.new" "$note" ) || exit
  sync -- "$note" 2>/dev/null
fi
for x; do ( IFS=$space; enter "$x" && rm -rf --one-file-system -- "./$a" ) || exit; done
rm -f -- "$note"
