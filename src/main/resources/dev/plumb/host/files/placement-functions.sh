# What the hooks of a PlacementScript can use.

# include remote/enter.sh
# include remote/place.sh
# include placement-check.sh
# shellcheck disable=SC2034 # for the hooks
source=$1 dest=$2 has_validation= old_digest= into_mount_point=$PLUMB_INTO_MOUNT_POINT
