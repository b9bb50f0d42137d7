# title: one request
# The configuration of curl is on standard input. -q keeps that of the user from interfering.

# include host/net/proxy.sh
exec curl -q -K -
