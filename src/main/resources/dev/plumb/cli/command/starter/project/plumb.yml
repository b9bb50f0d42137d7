# Defaults for the options of plumb's commands.
inventory: inventory/hosts.yml
diff: true
keep_undo: 10
