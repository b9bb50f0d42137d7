# The directory above the data may belong to etcd's user, who could put links there.

enter "$1"
[ ! -e "./$entry_name/member" ] || exec mv -T -- "./$entry_name" "./$entry_name.removed-$(date +%Y%m%dT%H%M%S)"
