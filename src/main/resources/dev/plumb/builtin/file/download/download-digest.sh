# title: digest of the download to
# Arguments: the destination. Prints nothing if there is no file to compare with, or no response.

# include host/net/download.sh
[ -e "$1" ] || exit 0
fetch_digest 2>/dev/null
true
