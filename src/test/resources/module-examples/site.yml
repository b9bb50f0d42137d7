# Prepares what the examples of the modules assume, and runs them. ModuleExamplesLabTest writes examples/NAME.yml.
- name: Examples
  hosts: node0
  ignore_errors: true # One run shows all failures.
  vars:
    cluster_name: examples
    db_password: example-password
    monitor_password: ${db_password}
    replication_password: ${db_password}
    peer_key: c2Vjb25k
    version: "42"
  handlers:
    - {name: reload nginx, service: {name: nginx, state: reloaded}}
    - {name: reload sshd, service: {name: ssh, state: reloaded}}
  tasks:
    - name: programs
      apt:
        name: [acl, apache2, dbus-user-session, docker.io, etcd-client, etcd-server, firewalld, haproxy, libcap2-bin, libpam-systemd, locales, make, mariadb-server,
               postgresql, python3-venv, selinux-utils, supervisor, tzdata, ufw, vim]
        update_cache: true
        install_recommends: false
        policy_rc_d: 101
    - name: files
      script: prepare.sh
    - {name: archive of the application, archive: {path: /usr/src/release/bin, dest: /tmp/app-1.4.2.tar.gz}}
    - {name: archive for unarchive, fetch: {src: /tmp/app-1.4.2.tar.gz, dest: "${playbook_dir}/files/", flat: true}}
    - {name: job for async_status, command: "true", async: 600, poll: 0, register: migration}

    # The run
    - import_tasks: examples/add_host.yml
    - import_tasks: examples/assert.yml
    - import_tasks: examples/async_status.yml
    - import_tasks: examples/debug.yml
    - import_tasks: examples/fail.yml
    - import_tasks: examples/group_by.yml
    - import_tasks: examples/include_role.yml
    - import_tasks: examples/include_tasks.yml
    - import_tasks: examples/include_vars.yml
    - import_tasks: examples/meta.yml
    - import_tasks: examples/pause.yml
    - import_tasks: examples/ping.yml
    - import_tasks: examples/preflight.yml
    - import_tasks: examples/set_fact.yml
    - import_tasks: examples/set_stats.yml
    - import_tasks: examples/setup.yml
    - import_tasks: examples/validate_argument_spec.yml
      vars: {port: 8080}
    - import_tasks: examples/wait_for_connection.yml

    # Packages; apt removes Apache.
    - import_tasks: examples/apache2_module.yml
    - import_tasks: examples/replace.yml
    - import_tasks: examples/apt.yml
    - import_tasks: examples/alternatives.yml
    - import_tasks: examples/debconf.yml
    - import_tasks: examples/dpkg_divert.yml
    - import_tasks: examples/dpkg_selections.yml
    - import_tasks: examples/package.yml
    - import_tasks: examples/package_facts.yml
    - import_tasks: examples/pip.yml
    - import_tasks: examples/yum_repository.yml
    - import_tasks: examples/deb822_repository.yml
    - {name: no later update contacts the vendor, deb822_repository: {name: docker, state: absent}}

    # Files and commands
    - import_tasks: examples/acl.yml
    - import_tasks: examples/archive.yml
    - import_tasks: examples/assemble.yml
    - import_tasks: examples/blockinfile.yml
    - import_tasks: examples/capabilities.yml
    - import_tasks: examples/cluster_secret.yml
    - import_tasks: examples/command.yml
    - import_tasks: examples/copy.yml
    - import_tasks: examples/fetch.yml
    - import_tasks: examples/file.yml
    - import_tasks: examples/find.yml
    - import_tasks: examples/htpasswd.yml
    - import_tasks: examples/ini_file.yml
    - import_tasks: examples/lineinfile.yml
    - import_tasks: examples/make.yml
    - import_tasks: examples/script.yml
    - import_tasks: examples/slurp.yml
    - import_tasks: examples/stat.yml
    - import_tasks: examples/synchronize.yml
    - import_tasks: examples/tempfile.yml
    - import_tasks: examples/unarchive.yml
    - import_tasks: examples/xml.yml

    # Keys and certificates
    - import_tasks: examples/openssh_keypair.yml
    - import_tasks: examples/openssl_privatekey.yml
    - import_tasks: examples/openssl_privatekey_info.yml
    - import_tasks: examples/openssl_csr.yml
    - import_tasks: examples/x509_certificate.yml
    - import_tasks: examples/x509_certificate_info.yml
    - import_tasks: examples/known_hosts.yml

    # The system
    - import_tasks: examples/authorized_key.yml
    - import_tasks: examples/cron.yml
    - import_tasks: examples/cronvar.yml
    - import_tasks: examples/getent.yml
    - import_tasks: examples/git_config.yml
    - import_tasks: examples/group.yml
    - import_tasks: examples/user.yml
    - import_tasks: examples/hostname.yml
    - import_tasks: examples/locale_gen.yml
    - import_tasks: examples/mount_facts.yml
    - import_tasks: examples/pam_limits.yml
    - import_tasks: examples/pamd.yml
    - import_tasks: examples/selinux.yml
    - import_tasks: examples/sudoers.yml
    - import_tasks: examples/sysctl.yml
    - import_tasks: examples/timezone.yml

    # Services
    - import_tasks: examples/service.yml
    - import_tasks: examples/service_facts.yml
    - import_tasks: examples/web_health.yml
    - import_tasks: examples/template.yml
    - import_tasks: examples/supervisorctl.yml
    - import_tasks: examples/uri.yml
    - import_tasks: examples/wait_for.yml
    - meta: flush_handlers
    - import_tasks: examples/postgresql_user.yml
    - import_tasks: examples/postgresql_db.yml
    - import_tasks: examples/postgresql_ext.yml
    - import_tasks: examples/postgresql_privs.yml
    - import_tasks: examples/postgresql_schema.yml
    - import_tasks: examples/shell.yml
    - import_tasks: examples/mysql_db.yml
    - import_tasks: examples/mysql_user.yml
    - name: the primary is the same server
      add_host:
        name: db1
        ansible_host: ${ansible_host}
        ansible_user: root
        ansible_ssh_private_key_file: ${ansible_ssh_private_key_file}
        ansible_ssh_known_hosts_file: ${ansible_ssh_known_hosts_file}
    - import_tasks: examples/mysql_replication.yml
    - import_tasks: examples/etcd_certificates.yml
    - import_tasks: examples/etcd_member.yml
    - import_tasks: examples/docker_daemon.yml
    - import_tasks: examples/docker_image_build.yml
    - import_tasks: examples/docker_network.yml
    - import_tasks: examples/docker_volume.yml
    - import_tasks: examples/docker_swarm.yml

    # The network
    - import_tasks: examples/network_link.yml
    - import_tasks: examples/network_namespace.yml
    - import_tasks: examples/iptables.yml
    - import_tasks: examples/iptables_chain.yml
    - {name: firewalld runs, service: {name: firewalld, state: started}}
    - import_tasks: examples/firewalld.yml
    - {name: one firewall at a time, service: {name: firewalld, state: stopped}}
    - import_tasks: examples/ufw.yml
    - name: a quick boot
      command: systemctl disable containerd docker etcd firewalld haproxy mariadb postgresql supervisor ufw
    - import_tasks: examples/reboot.yml
