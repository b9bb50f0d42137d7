- hosts: all
  become: true
  vars:
    cron_scripts_list: [{src: example.sh.j2, dest: /usr/local/bin/example, owner: deploy, group: deploy, mode: "0750", special_time: daily}]
  roles:
    - santiagomr.cron-scripts
