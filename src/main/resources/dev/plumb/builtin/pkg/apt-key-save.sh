# Writes the keys of gpg to a file.

# include remote/enter.sh
# include remote/place.sh
fill() { case $entry_name in *.asc) gpg --armor --export ;; *) gpg --export ;; esac; }
received() { :; }
save() (
  old_digest= has_validation= into_mount_point= _exit=
  umask 022
  visit "${1%/*}" :
  place "$1" 644 '' '' '' yes $$
)
