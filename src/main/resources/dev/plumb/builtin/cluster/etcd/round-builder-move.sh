# The directory above the data may belong to etcd's user, who could put links there.

enter "$1"
[ ! -e "./$a/member" ] || exec mv -T -- "./$a" "./$a.removed-$(date +%Y%m%dT%H%M%S)"
