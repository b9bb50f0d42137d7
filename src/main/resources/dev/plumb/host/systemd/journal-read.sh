# title: read the journal of
# include journal-functions.sh
last_lines
! damaged || exit 3
