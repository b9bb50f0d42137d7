# Variables of the role cluster_secrets. Each secret is generated once and stays on the hosts, in /etc/plumb-cluster.

# Whether the notebook requires a token. Without one, everybody who reaches a proxy can run commands in its container.
jupyter_authentication: false
# The token, if you want to choose it. Keep it in a vault.
jupyter_token: ''
