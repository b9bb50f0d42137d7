# write_note PATH CONTENT fetched|found [REPLACED]: without the note, only an edit of the URL goes unnoticed.
write_note() (
  # include builtin/archive/make-state.sh
  # include download-notes.sh
  read_note "$1"
  replaced=$( { [ ! -s "$note_file" ] || sed 1d "$note_file"; [ -z "$4" ] || echo "$4"; } | tail -n 20)
  umask 077
  url=$(declared_url "$1")
  make_state "$state_home/downloads" || exit
  if printf '%s\n' "$url ${2:-$(digest_of "$1")} $3" "$replaced" >|"$note_file.new"; then
    mv -f -- "$note_file.new" "$note_file" && { [ ! -e "$note_file.restored" ] || rm -f -- "$note_file.restored"; }
  elif [ "$noted_url" = "$url" ] || [ "$3" = found ]; then
    rm -f -- "$note_file.new"
  fi
) 2>/dev/null
