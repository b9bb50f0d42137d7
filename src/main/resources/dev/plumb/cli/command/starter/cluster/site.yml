# What "plumb up" applies. The directory playbooks is a link to those of the installed plumb: read it, but do not edit it.
- import_playbook: playbooks/cluster.yml

# Your own plays follow here, with their roles in roles/, templates in templates/ and files in files/.
#
# - name: tools on all hosts
#   hosts: cluster
#   tasks:
#     - apt: {name: htop, update_cache: true}
