# title: import database from
# Arguments: the file, then the program that reads it. A damaged file is found before the first statement runs.

file=$1
shift
case $file in
  *.gz) unpack=gzip ;;
  *.bz2) unpack=bzip2 ;;
  *.xz) unpack=xz ;;
  *.zst) unpack=zstd ;;
  *) exec "$@" <"$file" ;;
esac
$unpack -q -t <"$file" && $unpack -dc <"$file" | "$@"
