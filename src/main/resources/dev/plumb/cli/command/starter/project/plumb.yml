# Defaults for the options of plumb's commands.
inventory: inventory/hosts.yml
diff: true
