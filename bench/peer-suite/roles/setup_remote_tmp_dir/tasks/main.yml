# Replaces the role of the same name, whose directory has another name in every run and is removed at the end.
- file:
    path: /root/peer-test
    state: directory
    mode: "0700"
- set_fact:
    remote_tmp_dir: /root/peer-test
