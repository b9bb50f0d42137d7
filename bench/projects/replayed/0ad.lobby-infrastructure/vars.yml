domains: [lobby.example.org]
ansible_become_method: sudo
