# Sets d to the directory of the record.
# include remote/state-folder.sh
# The file of format 1 holds this line without a line ending. An older plumb takes it for
# incomplete and repairs nothing, but still appends to it when it applies.
stub='format 2 is in the file managed'
has_older_notes() {
  [ -e "$d/applied" ] && { read -r line <"$d/applied" || [ "$line" != "$stub" ]; }
}
