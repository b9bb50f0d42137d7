# mount and umount resolve a path themselves, and would follow a link that its owner puts there in time. So where
# others can write, they get a name in the working directory.

# include remote/enter.sh
# include remote/place.sh
[ "$PLUMB_ACTION" != create ] || visit "$1" true
enter "$1" yes
detach() { if secure; then umount "$1"; else umount --no-canonicalize "./$entry_name"; fi; }
