# title: dump database to

# include remote/enter.sh
# include remote/place.sh
enter "$1"
mine || no "other users can write to ${1%/*}; choose another directory for the dump"
shift
dump=./.plumb-$$
at_exit 'rm -f -- "$dump" "$dump.z"; prune'
note file "${dump#./}"
note file "${dump#./}.z"
umask 077
mysqldump "$@" >"$dump" || exit
case $entry_name in
  *.gz) gzip -c ;;
  *.bz2) bzip2 -c ;;
  *.xz) xz -c ;;
  *) cat ;;
esac <"$dump" >"$dump.z" && mv -fT -- "$dump.z" "./$entry_name"
