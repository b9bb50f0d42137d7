# Reads directories, each with a zero byte. Prints nothing if only root and this user can change them, and their owners can.
# Otherwise it prints the other users who own some, and the paths of the rest.
writers() {
  xargs -0 sh -c 'find "$@" -prune "(" ! -type d -o -perm -020 -o -perm -002 -o ! -perm -700 ")" -print -o ! -user 0 ! -user "$0" -exec stat -c %u {} + || echo .' "$(id -u)" |
    sort -u
} 2>/dev/null
