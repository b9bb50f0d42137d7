# title: text for a diff
# Arguments: the largest number of bytes, the path. Prints the mode in a line and the text, or nothing
# without a file. A link that another user has planted must not bring a secret into a report.

# include remote/enter.sh
[ -f "$2" ] || exit 0
enter "$2" yes
opened
stat -L -c %a /proc/self/fd/3 3<&3 && head -c "$1" <&3
