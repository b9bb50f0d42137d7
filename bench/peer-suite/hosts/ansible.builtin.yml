packages: [acl, faketime, python3-psutil]
# These tests read files of the host with lookups, so their host is the copy of the control machine.
local: [template]
