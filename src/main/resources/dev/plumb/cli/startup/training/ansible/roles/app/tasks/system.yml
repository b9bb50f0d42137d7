- name: What a command says
  ansible.builtin.shell: |
    id -un
  register: who
  changed_when: false
  failed_when: who.rc not in [0, 1]
  check_mode: false
- name: What a program reports
  ansible.builtin.command: "{{ app_program }} --version"
  register: reported
  changed_when: false
  until: reported is succeeded
  ignore_errors: true
- name: Show it
  ansible.builtin.debug: {msg: "{{ who.stdout_lines | first }}"}
  when: [who is succeeded, who is not changed, passwords.stat.exists, who.stdout is search('.')]
- name: Accounts
  ansible.builtin.getent: {database: passwd}
- name: Groups
  ansible.builtin.group: {name: "{{ item.1 }}"}
  loop: "{{ app_users | subelements('groups') }}"
  loop_control: {label: "{{ item.1 }}"}
- name: Users
  ansible.builtin.user: {name: "{{ item.name }}", shell: "{{ item.shell | default(omit) }}"}
  with_items: "{{ app_users }}"
- name: Service
  ansible.builtin.systemd_service: {name: ssh, state: started, enabled: true}
- name: Service by its general name
  ansible.builtin.service: {name: ssh, state: started}
- name: Packages
  ansible.builtin.package: {name: "{{ app_packages }}", state: present}
  register: installed
  until: installed is succeeded
- name: Packages of Debian
  ansible.builtin.apt: {name: "{{ app_packages }}", update_cache: true, cache_valid_time: 86400}
