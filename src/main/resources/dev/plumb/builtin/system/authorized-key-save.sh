# title: authorized keys, for the way back

# include remote/enter.sh
contents "$1"
