# curl ignores HTTP_PROXY in capitals, and wget all such variables. Ansible reads both spellings.
[ "$http_proxy" ] || [ -z "$HTTP_PROXY" ] || export http_proxy="$HTTP_PROXY"
[ "$https_proxy" ] || [ -z "$HTTPS_PROXY" ] || export https_proxy="$HTTPS_PROXY"
[ "$ftp_proxy" ] || [ -z "$FTP_PROXY" ] || export ftp_proxy="$FTP_PROXY"
[ "$no_proxy" ] || [ -z "$NO_PROXY" ] || export no_proxy="$NO_PROXY"
