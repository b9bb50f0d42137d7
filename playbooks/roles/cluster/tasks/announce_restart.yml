# A module that plans for all hosts together sees their files as they are, so in a check it cannot tell what earlier tasks will cause.
- name: announce the restart of ${restarted}
  debug:
    msg: Files that ${restarted} reads would change. If it runs, the apply restarts it, one host at a time. ${consequence!""}
  when: ansible_check_mode && causes?seq_contains(true)
