# Variables of the role cluster_secrets. Each secret is generated once and stays on the hosts, in /etc/plumb-cluster.

# The token, if you want to choose it. Keep it in a vault.
jupyter_token: ''
