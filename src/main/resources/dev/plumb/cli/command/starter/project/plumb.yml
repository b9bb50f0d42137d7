# Defaults for the options of plumb's commands.
inventory: inventory/hosts.yml
diff: true
keep_undo: 10
# A check runs validators, such as nginx -t, on the files as they would be.
validate: true
# An apply validates first, and undoes a host on which something stops working.
safe: true
# After a restart, wait until the service shows that it works, in place of five seconds.
settle: auto
# Its tasks ask the hosts whether they work, before and after each change.
health: health.yml
# What FreeMarker would silently misread is an error.
strict_templates: true
# At a terminal, plumb stays in the background for ten minutes, so the next run is faster.
warm: auto
