# title: mktemp
# Arguments: directory, template of the name, option of mktemp.

# include remote/enter.sh
visit "$1"
# shellcheck disable=SC2086 # split on purpose
name=$(mktemp $3 -- "./$2") && printf '%s\n' "${1%/}/${name#./}"
