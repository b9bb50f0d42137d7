- name: Files
  block:
    - name: From a template
      ansible.builtin.template: {src: app.j2, dest: "{{ app_directory }}/hosts.yml", mode: 0644, backup: yes}
      notify: restart app
    - name: Content as it is
      ansible.builtin.copy: {src: "{{ role_path }}/templates/app.j2", dest: "{{ role_path }}/templates/app.j2", mode: "u=rw,go=r"}
    - name: Line for {{ inventory_hostname }}
      ansible.builtin.lineinfile:
        path: "{{ app_directory }}/ansible.cfg"
        regexp: "^{{ item.key }} "
        line: "{{ item.key }} = {{ item.value }}"
      with_dict: {roles_path: roles}
    - name: Old file
      ansible.builtin.file: path={{ app_directory }}/{{ item }} state=absent
      with_items: [old]
    - name: Look
      ansible.builtin.stat: {path: /etc/passwd}
      register: passwords
