# title: list the services
# Prints what ServiceList reads, and never fails.
# Arguments: the units to describe even if they do not run.
# include services.sh
services "$@"
exit 0
