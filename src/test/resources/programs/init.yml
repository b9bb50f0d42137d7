# A second root on node0 that has Debian's OpenRC or System V init instead of systemd, with its own processes and sshd.
- hosts: node0
  gather_facts: false
  tasks:
    - tags: prepare
      shell: |
        set -ex
        mkdir /srv/init && mount -t tmpfs init /srv/init && cd /srv/init
        mkdir upper work root
        mount -t overlay -o lowerdir=/srv/lab-base,upperdir=upper,workdir=work init root
        mount --rbind /dev root/dev && mount --make-rslave root/dev
        cp -aL --parents --remove-destination /etc/resolv.conf /etc/ssh /root/.ssh root
        unshare --pid --fork --mount-proc=root/proc chroot root sh -c 'mkdir -p /run/sshd; apt-get update -qq &&
          DEBIAN_FRONTEND=noninteractive apt-get install -qq --no-install-recommends sysvinit-core cron procps ${(init == "openrc")?then("openrc", "sysv-rc")}'
        if [ ${init} = openrc ]; then mkdir -p root/run/openrc && touch root/run/openrc/softlevel; fi
        systemd-run --unit=init --collect -p KillSignal=KILL unshare --pid --fork --mount-proc=$PWD/root/proc chroot $PWD/root /usr/sbin/sshd -D -p 2222 -o UsePAM=no
    - tags: prepare
      wait_for: {port: 2222}
    - tags: clean
      shell: systemctl stop init; umount -l /srv/init; rmdir /srv/init

- hosts: node0
  gather_facts: false
  vars: {ansible_port: 2222, ansible_ssh_common_args: -o HostKeyAlias=node0}
  tasks:
    - tags: prepare
      block:
        - setup:
        - assert: {that: ansible_service_mgr == init}
        - copy:
            dest: /etc/init.d/plain
            mode: '0755'
            content: |
              #!/bin/sh
              case $1 in
                start) setsid -f sleep 4321 ;;
                stop) pkill -xf 'sleep 4321' ;;
                *) echo "Usage: $0 start|stop"; exit 1 ;;
              esac
        - {service: {name: plain, state: stopped}, register: unknown, ignore_errors: true}
        - assert: {that: "unknown.failed && contains(unknown.msg, 'pattern')"}
        - service: {name: cron, state: restarted}
        - service: {name: cron, state: reloaded}
        - name: cron dies
          shell: pkill -9 -x cron
        - service: {name: cron, state: stopped, enabled: false}
    - tags: create
      block:
        - service: {name: cron.service, state: started, enabled: true}
        - service: {name: plain, state: started, pattern: sleep 4321}
    - tags: created
      block:
        - shell: pgrep -x cron && pgrep -xf 'sleep 4321' && ls ${(init == "openrc")?then("/etc/runlevels/default/cron", "/etc/rc2.d/S*cron")}
        - service_facts:
        - assert: {that: [ansible_facts.services.cron.state == 'running', ansible_facts.services.cron.status == 'enabled']}
    - tags: remove
      block:
        - service: {name: cron, state: stopped, enabled: false}
        - service: {name: plain, state: stopped, pattern: sleep 4321}
