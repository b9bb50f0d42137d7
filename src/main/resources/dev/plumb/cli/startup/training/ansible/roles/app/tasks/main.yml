- name: Variables of the system
  ansible.builtin.include_vars: "{{ item }}"
  with_first_found:
    - "{{ ansible_distribution }}-{{ ansible_facts['distribution_major_version'] }}.yml"
    - default.yml
  tags: in_sync
- name: Settings
  ansible.builtin.assert:
    that:
      - (app_options | to_json | from_json).workers is defined
      - app_port is defined and app_port is number
      - app_users | selectattr('name', 'defined') | list | length == 1
      - ansible_version.full is version('2.9', '>=')
      - "'workers' in app_options and app_options.workers is not none"
    quiet: true
  tags: in_sync
- name: Derived settings
  # It contacts no host, so sudo does not run.
  become: true
  ansible.builtin.set_fact:
    app_all: "{{ app_options | combine({'home': lookup('env', 'HOME')}) }}"
    app_others: "{{ (app_packages + ['x']) | difference(['x']) }}"
- name: Directory
  ansible.builtin.file: {path: "{{ app_directory }}", state: directory, owner: "{{ app_owner | default(omit) }}"}
  tags: in_sync
- name: Another system
  ansible.builtin.fail:
    msg: Not supported
  when: ansible_os_family == 'Windows' or not app_options.enabled | bool
- name: A module of another system
  pkgng: {name: app}
  when: ansible_os_family == 'FreeBSD'
- ansible.builtin.include_tasks: "{{ item }}.yml"
  loop: [files]
- ansible.builtin.import_tasks: files.yml
- ansible.builtin.include_tasks: system.yml
  when: app_users | length > 0
