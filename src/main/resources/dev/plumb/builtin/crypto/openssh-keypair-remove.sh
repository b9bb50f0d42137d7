# title: remove SSH key

# include remote/enter.sh
enter "$1"
rm -f -- "./$entry_name.pub" "./$entry_name"
