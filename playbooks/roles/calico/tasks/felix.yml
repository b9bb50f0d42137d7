# At the end of a run, when a new Felix has had the time to crash.
- name: verify that Felix keeps running
  calico_felix: {}
