systemctl reset-failed ssh sshd
# Ubuntu generates the ports of this socket from sshd's settings.
if systemctl is-active ssh.socket; then systemctl daemon-reload; systemctl restart ssh.socket; fi
systemctl restart sshd || systemctl restart ssh || service sshd restart || service ssh restart
