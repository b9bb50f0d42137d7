# title: one request

# include remote/cleanup.sh
# include uri-functions.sh
dest=
send
respond
