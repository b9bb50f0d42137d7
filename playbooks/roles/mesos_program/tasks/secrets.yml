# Imported by the roles mesos_master and mesos_agent, which set mesos_secrets_dir.
- import_tasks: require_secret.yml

- name: install CRAM-MD5, with which agents authenticate
  apt:
    name: libsasl2-modules
    update_cache: true
    install_recommends: false

- name: create the directory of the credentials
  file:
    path: ${mesos_secrets_dir}
    state: directory
    mode: '0700'
    owner: root
    group: root

- name: write the credentials that Mesos accepts
  copy:
    dest: ${mesos_secrets_dir}/accepted.json
    content: |
      {"credentials": [{"principal": "plumb", "secret": "${mesos_secret}"}]}
    mode: '0600'
    owner: root
    group: root
  no_log: true
  register: mesos_accepted_written

- name: write the login for curl
  copy:
    dest: ${mesos_secrets_dir}/login
    content: |
      user = "plumb:${mesos_secret}"
    mode: '0600'
    owner: root
    group: root
  no_log: true
  register: mesos_login_written
