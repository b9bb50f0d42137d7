- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [supervisor, make], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /srv/system
        echo '<a><b port="1"/></a>' >/srv/system/a.xml
        printf '[program:worker]\ncommand=sleep 999\nautostart=false\n' >/etc/supervisor/conf.d/worker.conf
        printf '$(warning a warning)\nmade:\n\ttouch made\n' >/srv/system/Makefile
        echo 'auth required pam_deny.so' >/srv/system/pam
        systemctl restart supervisor
        until supervisorctl pid; do sleep 1; done
    - tags: create
      block:
        - dpkg_divert: {path: /etc/issue.net, rename: true}
        - sudoers: {name: games, user: games, commands: [/usr/bin/id]}
        - supervisorctl: {name: worker, state: started}
        - xml: {path: /srv/system/a.xml, xpath: /a/b, attribute: port, value: '2'}
        - make: {chdir: /srv/system}
        - hostname: {name: xn--bcher-kva}
        - pamd: {path: /srv/system, name: pam, type: auth, control: required, module_path: pam_deny.so, state: before, new_type: auth, new_control: required, new_module_path: pam_faillock.so}
        - pamd: {path: /srv/system, name: pam, type: auth, control: required, module_path: pam_faillock.so, state: args_present, module_arguments: deny=5}
        - synchronize: {src: ../generated/prepare/, dest: /srv/system/tree, delete: true}
    - tags: created
      shell: |
        set -ex
        test -f /etc/issue.net.distrib
        runuser -u games -- sudo -n id
        supervisorctl status worker
        grep 'port="2"' /srv/system/a.xml
        test -L /srv/system/tree/yum.sh
        grep -x "$(hostname)" /etc/hostname | grep xn--
    - tags: remove
      block:
        - dpkg_divert: {path: /etc/issue.net, rename: true, state: absent}
        - sudoers: {name: games, state: absent}
        - hostname: {name: node0}
        - supervisorctl: {name: worker, state: stopped}
        - xml: {path: /srv/system/a.xml, xpath: /a/b, state: absent}
    - tags: clean
      shell: |
        rm -r /srv/system
        systemctl disable --now supervisor
