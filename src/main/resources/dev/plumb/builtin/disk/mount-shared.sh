# mount and umount resolve a path themselves, and would follow a link that its owner puts there in time. So where
# others can write, they get a name in the working directory.

# include remote/enter.sh
# include remote/place.sh
enter "$1" yes
