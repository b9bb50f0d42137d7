# title: remove packed files

# include remote/enter.sh
# include remote/cleanup.sh
# include archive-refuse.sh
# include archive-pack.sh
# include archive-note.sh
if [ "$files" ] && [ ! -e "$note" ]; then
  ( umask 077; make_state "${note%/*}" && find "$@" >"$note.new" && mv -f -- "$note.new" "$note" ) || exit
  sync -- "$note" 2>/dev/null
fi
for path; do ( IFS=$space; enter "$path" && rm -rf --one-file-system -- "./$entry_name" ) || exit; done
rm -f -- "$note"
