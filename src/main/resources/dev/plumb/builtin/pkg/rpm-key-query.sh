# title: key of rpm

# include rpm-key-id.sh
[ "$found" ]
