# The hosts that must have a member, including those that --limit excludes.
etcd_member_hosts: ${groups.etcd?filter(member -> ((hostvars[member].etcd_state)!"present") == "present")}
