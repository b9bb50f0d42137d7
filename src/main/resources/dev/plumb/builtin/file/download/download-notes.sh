# The host notes where each downloaded file is from, so that another URL is noticed.
#
# The first line of a note has the digest of the URL, the digest of the content, and "fetched" or "found". The others
# have the digests of the contents that downloads have replaced. An undo of the file puts NOTE.restored beside it.
# NOTE.new stays if the disk had no space for the note of a download from another URL.

digest_of() { sha256sum <"$1" | cut -c 1-64; }

# declared_url PATH: prints the digest of the URL that the run names for the task's file.
declared_url() { if [ "$1" = "$PLUMB_DESTINATION" ]; then echo "$PLUMB_SOURCE"; else echo "$PLUMB_SOURCE_INSIDE"; fi; }

# read_note PATH
read_note() {
  # shellcheck disable=SC2154 # set by state-home.sh
  note_file=$state_home/downloads/$(printf '%s\n' "$1" | sha256sum | cut -c 1-64)
  noted_url= noted_content= noted_kind=
  # shellcheck disable=SC2034 # for download-compare.sh
  [ ! -s "$note_file" ] || read -r noted_url noted_content noted_kind <"$note_file"
}
