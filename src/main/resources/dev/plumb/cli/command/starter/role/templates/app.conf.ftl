# Managed by plumb.
greeting = ${@PREFIX@_greeting}
host = ${inventory_hostname}
