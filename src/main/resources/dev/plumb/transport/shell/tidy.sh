# Removes the temporary files that killed processes left next to their destinations.

# include remote/enter.sh
# include remote/place.sh
prune
