# curl ignores HTTP_PROXY in capitals, and wget all such variables. Ansible reads both spellings.
[ "$http_proxy" ] || [ -z "$HTTP_PROXY" ] || {
  export http_proxy="$HTTP_PROXY"
  echo 'HTTP_PROXY is set: requests go through that proxy, except with NO_PROXY or "use_proxy: false".' >&2
}
[ "$https_proxy" ] || [ -z "$HTTPS_PROXY" ] || export https_proxy="$HTTPS_PROXY"
[ "$ftp_proxy" ] || [ -z "$FTP_PROXY" ] || export ftp_proxy="$FTP_PROXY"
[ "$no_proxy" ] || [ -z "$NO_PROXY" ] || export no_proxy="$NO_PROXY"
