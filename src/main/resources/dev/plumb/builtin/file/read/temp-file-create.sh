# title: mktemp
# Arguments: directory, template of the name, option of mktemp.

# include remote/enter.sh
visit "$1"
n=$(mktemp $3 -- "./$2") && printf '%s\n' "${1%/}/${n#./}"
