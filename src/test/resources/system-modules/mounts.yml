- hosts: node0
  gather_facts: false
  tasks:
    - shell: |
        cp /etc/fstab /root/fstab.before && mkdir -p /srv/mounts && cd /srv/mounts && mkdir old new real flags && touch old/old new/new && ln -s real link
        printf 'UUID=1111 none swap sw,noauto 0 0\nUUID=2222 swap swap noauto 0 0\n' >>/etc/fstab
    - mount: {path: "${item}", fstype: swap, state: absent}
      loop: [swap, none]
    - name: a failed mount leaves neither its line nor its directory
      mount: {path: /srv/mounts/m, src: /dev/no-such-disk, fstype: ext4, opts: "${item}", state: mounted}
      loop: [defaults, nofail]
      register: missing
      ignore_errors: true
    - assert: {that: ["missing.results[0].failed", "missing.results[1].failed"]}
    - shell: cmp /etc/fstab /root/fstab.before && test ! -e /srv/mounts/m

    - mount: {path: /srv/mounts/m, src: "/srv/mounts/${item}", fstype: none, opts: bind, state: mounted}
      loop: [old, new]
    - name: the former source returns if the new one fails
      mount: {path: /srv/mounts/m, src: /dev/no-such-disk, fstype: ext4, state: mounted}
      register: replaced
      ignore_errors: true
    - assert: {that: [replaced.failed]}
    - command: test -e /srv/mounts/m/new
    - mount: {path: /srv/mounts/m, src: /srv/mounts/new, fstype: none, opts: "bind,ro", state: mounted}
    - command: test ! -w /srv/mounts/m

    - shell: echo "tmpfs /srv/mounts/flags tmpfs noexec 0 0" >>/etc/fstab && mount -t tmpfs tmpfs /srv/mounts/flags
    - mount: {path: /srv/mounts/flags, src: tmpfs, fstype: tmpfs, opts: noexec, state: mounted}
    - shell: findmnt -no OPTIONS /srv/mounts/flags | grep noexec
    - name: a script runs although the temporary directory has noexec
      script: /bin/true
      environment: {TMPDIR: /srv/mounts/flags}

    - mount: {path: /srv/mounts/link, src: tmpfs, fstype: tmpfs, state: mounted}
      loop: [1, 2]
    - shell: test "$(grep -c ' /srv/mounts/real ' /proc/mounts)" = 1
    - mount: {path: /srv/mounts/a b, src: tmpfs, fstype: tmpfs, opts: size=1m, state: ephemeral}
    - mount: {path: /data, src: LABEL=data, fstype: xfs, state: present, fstab: /srv/mounts/image/etc/fstab}
    - mount_facts: {fstypes: [tmp*]}
    - assert: {that: ["mount_points['/srv/mounts/a b'].size_total == 1048576"]}
    - mount: {path: "/srv/mounts/${item}", state: absent}
      loop: [m, flags, link, a b]
    - shell: cmp /etc/fstab /root/fstab.before && rm -r /srv/mounts /root/fstab.before
