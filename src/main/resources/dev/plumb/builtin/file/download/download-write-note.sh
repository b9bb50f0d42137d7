# write_note PATH CONTENT fetched|found [REPLACED]: without the note, only an edit of the URL goes unnoticed.
write_note() (
  # include builtin/archive/make-state.sh
  # include download-notes.sh
  read_note "$1"
  replaced=$( { [ ! -s "$note_file" ] || sed 1d "$note_file"; [ -z "$4" ] || echo "$4"; } | tail -n 20)
  umask 077
  make_state "$state_home/downloads" &&
    printf '%s\n' "$(declared_url "$1") ${2:-$(digest_of "$1")} $3" "$replaced" >|"$note_file" && rm -f -- "$note_file.restored"
) 2>/dev/null
