- name: Site
  hosts: all
  # become: true
  roles:
    - @ROLE@
