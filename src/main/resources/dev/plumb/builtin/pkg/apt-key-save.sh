# Writes the keys of gpg to a file.

# include remote/enter.sh
# include remote/place.sh
fill() { case $a in *.asc) gpg --armor --export ;; *) gpg --export ;; esac; }
received() { :; }
save() (
  q= v= n= _exit=
  umask 022
  visit "${1%/*}" :
  place "$1" 644 '' '' '' yes $$
)
