# The inventory, the playbook and -e override these variables.
@PREFIX@_directory: ~/plumb-@ROLE@
@PREFIX@_greeting: Hello
