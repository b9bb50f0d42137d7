# title: dump database to

# include remote/enter.sh
# include remote/place.sh
enter "$1"
mine || no "other users can write to ${1%/*}; choose another directory for the dump"
shift
t=./.plumb-$$
at_exit 'rm -f -- "$t" "$t.z"; prune'
note file "${t#./}"
note file "${t#./}.z"
umask 077
mysqldump "$@" >"$t" || exit
case $a in
  *.gz) gzip -c ;;
  *.bz2) bzip2 -c ;;
  *.xz) xz -c ;;
  *) cat ;;
esac <"$t" >"$t.z" && mv -fT -- "$t.z" "./$a"
