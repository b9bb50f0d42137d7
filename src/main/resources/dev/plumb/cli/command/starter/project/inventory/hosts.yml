all:
  hosts:
    # The control machine, so that the project works at once. Replace it with your hosts.
    localhost:
      ansible_connection: local
    # web1:
    #   ansible_host: 192.0.2.10
    #   ansible_user: admin
  # In these places, all that no task declares is drift, and "plumb prune" removes it.
  # "plumb check site.yml --undeclared" shows what your hosts have there.
  # vars:
  #   plumb_exclusive:
  #     directories: [/etc/sudoers.d, /etc/cron.d]
  #     groups: [sudo]
  #     authorized_keys: [root]
  #     crontabs: [root]
  #     accounts: true
  #     except: [/etc/sudoers.d/90-cloud-init-users]
