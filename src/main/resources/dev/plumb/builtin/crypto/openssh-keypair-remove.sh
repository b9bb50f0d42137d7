# title: remove SSH key

# include remote/enter.sh
enter "$1"
rm -f -- "./$a.pub" "./$a"
