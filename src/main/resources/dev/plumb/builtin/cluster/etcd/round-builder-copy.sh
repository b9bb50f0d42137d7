# title: copy what is in

# include remote/enter.sh
enter "$1"
k=$(mktemp -d "./$a.saved-$(date +%Y%m%dT%H%M%S)-XXXXXX") || exit 1
e=${h%/}/${k#./}
cd -P -- "$k" && here && [ "$h" = "$e" ] || swapped "$e"
exec cp -aT -- "$1" "./$a"
