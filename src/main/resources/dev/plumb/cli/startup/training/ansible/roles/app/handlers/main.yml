- name: restart app
  ansible.builtin.service: name=ssh state=restarted
