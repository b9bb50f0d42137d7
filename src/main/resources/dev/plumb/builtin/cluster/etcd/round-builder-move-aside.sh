# title: move aside what is in

# include remote/enter.sh
# include round-builder-move.sh
