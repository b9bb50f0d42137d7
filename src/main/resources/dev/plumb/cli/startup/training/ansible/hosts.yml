all:
  children:
    front:
      hosts:
        there: {ansible_host: 127.0.0.1}
  vars:
    ansible_python_interpreter: /usr/bin/python3
    ansible_port: "{{ ssh_port }}"
    ansible_ssh_private_key_file: "{{ folder }}/key"
    ansible_ssh_known_hosts_file: "{{ folder }}/known_hosts"
