# The keys with which the notebook and the ssh containers recognise each other. No image has them.
- import_tasks: directory.yml

- name: install the programs that make keys
  apt:
    name: [openssl, openssh-client]
    update_cache: true
    install_recommends: false

- name: store the secret of the notebook's ssh key
  cluster_secret: {path: "${cluster_secrets_dir}/ssh-user-secret", hosts: "${groups.docker}"}

- name: store the secret of the containers' host key
  cluster_secret: {path: "${cluster_secrets_dir}/ssh-host-secret", hosts: "${groups.docker}"}

- vars:
    client: ${cluster_mounts.ssh_client}
    server: ${cluster_mounts.ssh_server}
  block:
    - name: create the directories of the keys
      file: {path: "${item}", state: directory, mode: '0755', owner: root, group: root}
      loop: ["${client.source}", "${server.source}"]

    # Readable, as the token is.
    - name: write the notebook's ssh key
      derived_ssh_key:
        secret_file: ${cluster_secrets_dir}/ssh-user-secret
        private: ${client.source}/key
        mode: '644'
        public: ${server.source}/authorized_keys

    - name: write the containers' host key
      derived_ssh_key:
        secret_file: ${cluster_secrets_dir}/ssh-host-secret
        private: ${server.source}/key
        public: ${client.source}/known_hosts
        prefix: 'ssh-container '

    - name: configure the notebook's ssh
      copy:
        dest: ${client.source}/plumb.conf
        content: |
          <#list cluster_ssh_containers as container>
          Host ${container.name}<#if stack == "mesos"> ${container.ip}</#if>
            HostName ${(stack == "mesos")?then(container.ip, container.name + ".")}
            HostKeyAlias ssh-container
            IdentityFile ${client.target}/key
            GlobalKnownHostsFile ${client.target}/known_hosts
            StrictHostKeyChecking yes
          </#list>
        mode: '0644'

    - name: configure the containers' sshd
      copy:
        dest: ${server.source}/plumb.conf
        content: |
          HostKey ${server.target}/key
          AuthorizedKeysFile ${server.target}/authorized_keys .ssh/authorized_keys
        mode: '0644'
