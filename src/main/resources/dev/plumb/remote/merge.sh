# merge FOLDER/        moves what it has into the working directory, which may have some of its directories
#                      already. FOLDER begins with /proc/self/fd/4.
# move PATH...         moves them into the working directory. mv of uutils 0.0.30 refuses a dangling link.
#
# The caller may define met, which is called with each FOLDER/ in the working directory that it is merged into.

met() { :; }
move() (
  mv -f -- "$@" . 4<&4 2>/dev/null && exit
  for k; do
    if [ -L "$k" ] && ln -fT -- "$k" "./${k##*/}" 4<&4 2>/dev/null; then rm -f -- "$k" 4<&4 || exit
    elif [ -e "$k" ] || [ -L "$k" ]; then mv -f -- "$k" . 4<&4 || exit; fi
  done
)
merge() {
  q=$1
  met "$q"
  set --
  for k in "$q"* "$q".[!.]* "$q"..?*; do
    n=${k##*/}
    if [ -d "$k" ] && [ ! -L "$k" ] && [ -d "./$n" ]; then
      (
        if [ -L "./$n" ]; then hop "$n"; cd -P -- "./$n" || exit; else into "$n"; fi
        merge "$k/"
      ) || exit
    elif [ -e "$k" ] || [ -L "$k" ]; then
      set -- "$@" "$k"
      [ $# -lt 500 ] || { move "$@" 4<&4 || exit; set --; }
    fi
  done
  [ $# = 0 ] || move "$@" 4<&4 || exit
}
