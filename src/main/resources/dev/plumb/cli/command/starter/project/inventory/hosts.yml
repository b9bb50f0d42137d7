all:
  hosts:
    # The control machine, so that the project works at once. Replace it with your hosts.
    localhost:
      ansible_connection: local
    # web1:
    #   ansible_host: 192.0.2.10
    #   ansible_user: admin
