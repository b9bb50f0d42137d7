# title: check the owner of the record
# include trust.sh
trust "$d/managed"
