# The cases of PlansApplyLabTest. "tasks" are applied after the shell text "given". Then "earlier" is put before them:
# it changes one of their inputs, so that one of them must act again.
#
#   needs    functions prepare_NAME of prepare.sh; a case without any runs in CI if it has "sample"
#   ansible  the tasks are Ansible content
#   strict   the plan must apply without --allow-declared
#   unknown_arguments  the plan needs --allow-unknown
#   between  shell text that runs between the plan and the applies
#   housekeeping  the tasks need only that, which a check does not promise
#   handlers those of the play
#   effects  those of the apply, in the words of a plan. The plan must have them too, or for an unknown task their kinds

# ---- Files
- {input: its file is replaced, earlier: [copy: {dest: /srv/plan/a.txt, content: other}], tasks: [copy: {dest: /srv/plan/a.txt, content: a}], effects: []}
- input: its source on the host
  given: echo a >source.txt
  earlier: [copy: {dest: /srv/plan/source.txt, content: b}]
  tasks: [copy: {src: /srv/plan/source.txt, dest: /srv/plan/a.txt, remote_src: true}]
  effects: []
- {input: its directory is removed, given: mkdir d, earlier: [file: {path: /srv/plan/d, state: absent}], tasks: [file: {path: /srv/plan/d/e, state: directory}], effects: [removes /srv/plan/d]}
- {input: its mode, earlier: [file: {path: /srv/plan/a.txt, mode: "0600"}], tasks: [template: {src: page, dest: /srv/plan/a.txt, mode: "0644"}], effects: []}
- {input: its file is replaced, earlier: [copy: {dest: /srv/plan/a.txt, content: ""}], tasks: [lineinfile: {path: /srv/plan/a.txt, line: a, create: true}], effects: []}
- {input: its file is replaced, earlier: [copy: {dest: /srv/plan/a.txt, content: ""}], tasks: [blockinfile: {path: /srv/plan/a.txt, block: a, create: true}], effects: []}
- {input: its file gets a match, given: echo b >a.txt, earlier: [lineinfile: {path: /srv/plan/a.txt, line: a}], tasks: [replace: {path: /srv/plan/a.txt, regexp: ^a, replace: b}], effects: []}
- {input: its line is removed, earlier: [lineinfile: {path: /srv/plan/a.txt, regexp: ^a, state: absent}], tasks: [ini_file: {path: /srv/plan/a.txt, section: s, option: a, value: b}], effects: []}
- input: its file is replaced
  needs: tools
  given: echo '<a/>' >a.txt
  earlier: [copy: {dest: /srv/plan/a.txt, content: <a></a>}]
  tasks: [xml: {path: /srv/plan/a.txt, xpath: /a, attribute: b, value: c}]
  effects: []
- input: its file is removed
  earlier: [file: {path: /srv/plan/a.txt, state: absent}]
  tasks: [known_hosts: {path: /srv/plan/a.txt, name: a, key: a ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA}]
  effects: [removes /srv/plan/a.txt]
- input: a new part
  given: mkdir parts; echo a >parts/a
  earlier: [copy: {dest: /srv/plan/parts/b, content: b}]
  tasks: [assemble: {src: /srv/plan/parts, dest: /srv/plan/a.txt}]
  effects: []
- input: a file that it packs
  given: mkdir d; echo a >d/a
  earlier: [copy: {dest: /srv/plan/d/a, content: b}]
  tasks: [archive: {path: /srv/plan/d, dest: /srv/plan/a.tgz}]
  effects: []
- input: its archive
  given: mkdir d; echo a >a.txt; tar -cf a.tar a.txt; echo b >a.txt; tar -cf b.tar a.txt
  earlier: [copy: {src: /srv/plan/b.tar, dest: /srv/plan/a.tar, remote_src: true}]
  tasks: [unarchive: {src: /srv/plan/a.tar, dest: /srv/plan/d, remote_src: true}]
  effects: []
- input: a file that it has unpacked
  given: mkdir d; echo a >a.txt; tar -cf a.tar a.txt
  earlier: [copy: {dest: /srv/plan/d/a.txt, content: b}]
  tasks: [unarchive: {src: /srv/plan/a.tar, dest: /srv/plan/d, remote_src: true}]
  effects: []
- input: its source on the host
  given: echo a >source.txt
  earlier: [copy: {dest: /srv/plan/source.txt, content: b}]
  tasks: [get_url: {url: "file:///srv/plan/source.txt", dest: /srv/plan/a.txt, force: true}]
  effects: []
- input: its source on the host
  needs: tools
  given: mkdir d; echo a >d/a.txt
  earlier: [copy: {dest: /srv/plan/d/a.txt, content: other}]
  tasks: [synchronize: {src: /srv/plan/d/, dest: /srv/plan/e/, remote_src: true}]
  effects: []
- input: its file is replaced
  needs: tools
  given: echo a >a.txt
  earlier: [file: {path: /srv/plan/a.txt, state: absent}, copy: {dest: /srv/plan/a.txt, content: b}]
  tasks: [acl: {path: /srv/plan/a.txt, etype: user, entity: daemon, permissions: r, state: present}]
  effects: [removes /srv/plan/a.txt, "grants user:daemon:r on /srv/plan/a.txt"]
- input: a mode that masks its entry
  needs: tools
  given: echo a >a.txt
  earlier: [file: {path: /srv/plan/a.txt, mode: "0600"}]
  tasks: [acl: {path: /srv/plan/a.txt, etype: user, entity: daemon, permissions: r, state: present}]
  effects: ["grants user:daemon:r on /srv/plan/a.txt"]
- input: the owner of its program
  given: cp /bin/true program
  earlier: [file: {path: /srv/plan/program, owner: daemon}]
  tasks: [capabilities: {path: /srv/plan/program, capability: cap_net_bind_service+ep}]
  effects: [gives /srv/plan/program cap_net_bind_service+ep]
- input: its source
  needs: tools
  given: "echo a >source.txt; printf 'a.txt: source.txt\\n\\tcp source.txt a.txt\\n' >Makefile"
  earlier: [copy: {dest: /srv/plan/source.txt, content: b}]
  tasks: [make: {chdir: /srv/plan}]
  effects: []
- input: its repository on the host
  needs: tools
  given: for name in a b; do git init -qb main $name; git -C $name -c user.name=a -c user.email=a@a commit -qm a --allow-empty; done; git -C b pull -q --allow-unrelated-histories --rebase ../a main; git -C b -c user.name=a -c user.email=a@a commit -qm b --allow-empty
  earlier: [git: {repo: /srv/plan/b, dest: /srv/plan/a, version: main, force: true}]
  tasks: [git: {repo: /srv/plan/a, dest: /srv/plan/checkout, version: main, force: true}]
  effects: []
- input: the settings of its repository
  needs: tools
  given: git init -q a
  earlier: [lineinfile: {path: /srv/plan/a/.git/config, regexp: "name =", state: absent}]
  tasks: [git_config: {name: user.name, value: a, scope: local, repo: /srv/plan/a}]
  effects: []

# ---- Commands and facts
- {input: what it creates is removed, earlier: [file: {path: /srv/plan/a.txt, state: absent}], tasks: [command: {cmd: touch /srv/plan/a.txt, creates: /srv/plan/a.txt}], effects: [removes /srv/plan/a.txt]}
- input: the file of its guard
  sample: true
  earlier: [copy: {dest: /srv/plan/a.txt, content: ""}]
  tasks: [shell: {cmd: echo a >>/srv/plan/a.txt, unless: grep -q a /srv/plan/a.txt}]
  effects: []
- {input: what it removes is created, earlier: [copy: {dest: /srv/plan/a.txt, content: ""}], tasks: [script: {cmd: remove, removes: /srv/plan/a.txt}], effects: []}
- input: what it creates is removed
  needs: web
  earlier: [file: {path: /srv/plan/a.txt, state: absent}]
  tasks: [uri: {url: "http://127.0.0.1:8099/web/page", dest: /srv/plan/a.txt, creates: /srv/plan/a.txt}]
  effects: [removes /srv/plan/a.txt]
- input: the settings of a program that it asks
  ansible: true
  given: rm -f /etc/ssh/sshd_config.d/plan.conf
  earlier: [copy: {dest: /etc/ssh/sshd_config.d/plan.conf, content: "MaxAuthTries 5\n"}]
  tasks:
    - {command: sshd -T, changed_when: false, check_mode: false, register: settings}
    - {copy: {dest: /srv/plan/a.txt, content: a}, when: "'maxauthtries 5' in settings.stdout"}
  effects: []
- input: a new package
  sample: true
  ansible: true
  needs: repository
  given: only_repository
  earlier: [apt: {name: plan-lib}]
  tasks: [package_facts: {}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "'plan-lib' in ansible_facts.packages"}]
  effects: []
- input: a service is stopped
  ansible: true
  given: add_unit plan '/bin/sleep 9999'; systemctl start plan
  earlier: [service: {name: plan, state: stopped}]
  tasks: [service_facts: {}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "ansible_facts.services['plan.service'].state != 'running'"}]
  effects: [stops plan]
- input: the unit that it asks for is stopped
  ansible: true
  given: add_unit plan '/bin/sleep 9999'; systemctl start plan
  earlier: [service: {name: plan, state: stopped}]
  tasks: [{systemd: {name: plan}, register: unit}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "unit.status.ActiveState != 'active'"}]
  effects: [stops plan]
- input: its registered unit is started
  ansible: true
  given: add_unit plan '/bin/sleep 9999'; systemctl stop plan
  earlier: [service: {name: plan, state: started}]
  tasks: [{systemd: {name: plan, masked: false}, register: unit}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "unit.status.ActiveState == 'active'"}]
  effects: []
- input: the shell of its registered user
  ansible: true
  given: userdel -r plan-r; groupdel plan-g; groupadd -g 4100 plan-g; useradd -m -u 4200 -s /bin/sh plan-r
  earlier: [user: {name: plan-r, shell: /bin/false}]
  tasks: [{user: {name: plan-r}, register: it}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "it.shell == '/bin/false'"}]
  effects: []
- input: the number of its registered group
  ansible: true
  given: userdel -r plan-r; groupdel plan-g; groupadd -g 4100 plan-g; useradd -m -u 4200 -s /bin/sh plan-r
  earlier: [group: {name: plan-g, gid: 4101}]
  tasks: [{group: {name: plan-g}, register: it}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "it.gid == 4101"}]
  effects: []
- input: the owner of a home
  ansible: true
  given: userdel -r plan-r; groupdel plan-g; groupadd -g 4100 plan-g; useradd -m -u 4200 -s /bin/sh plan-r
  earlier: [user: {name: plan-r, uid: 4201}]
  tasks: [{stat: {path: /home/plan-r}, register: it}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "it.stat.uid == 4201"}]
  effects: []
- input: the members of a group
  ansible: true
  given: userdel -r plan-r; groupdel plan-g; groupadd -g 4100 plan-g; useradd -m -u 4200 -s /bin/sh plan-r
  earlier: [user: {name: plan-r, groups: [plan-g]}]
  tasks: [getent: {database: group}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "'plan-r' in getent_group['plan-g'][2]"}]
  effects: []
- input: a handler that no check runs
  ansible: true
  given: add_unit plan '/bin/sleep 9999'; systemctl start plan
  earlier: [{copy: {dest: /srv/plan/a.txt, content: b}}]
  tasks: [{copy: {dest: /srv/plan/a.txt, content: a}, notify: restart}]
  handlers: [{name: restart, service: {name: plan, state: restarted}, when: not ansible_check_mode}]
  effects: [restarts plan]
- input: a new user
  ansible: true
  earlier: [user: {name: plan-fact, create_home: false}]
  tasks: [getent: {database: passwd}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "'plan-fact' in getent_passwd"}]
  effects: []
- input: the user that it asks for
  ansible: true
  earlier: [user: {name: plan-key, create_home: false}, getent: {database: passwd, key: plan-key}, copy: {dest: /srv/plan/b.txt, content: "{{ ansible_facts.getent_passwd['plan-key'][4] }}"}]
  tasks: [getent: {database: passwd, key: plan-key, fail_key: false}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "getent_passwd['plan-key'] is not none"}]
  unknown_arguments: true
  effects: []
- input: a new local fact
  ansible: true
  given: mkdir facts
  earlier: [copy: {dest: /srv/plan/facts/a.fact, content: '{"b": 1}'}]
  tasks: [setup: {fact_path: /srv/plan/facts}, {copy: {dest: /srv/plan/a.txt, content: a}, when: ansible_local.a is defined}]
  effects: []

# ---- Services
- input: its timer
  sample: true
  strict: true
  ansible: true
  given: printf '[Service]\nType=oneshot\nExecStart=/bin/true\n' >/etc/systemd/system/plan-job.service; printf '[Timer]\nOnCalendar=03:00\n[Install]\nWantedBy=timers.target\n' >/etc/systemd/system/plan-job.timer
  earlier: [lineinfile: {path: /etc/systemd/system/plan-job.timer, regexp: ^OnCalendar, line: OnCalendar=05:00}]
  tasks: [systemd: {name: plan-job.timer, state: started, enabled: true, daemon_reload: true}]
  housekeeping: true
  effects: []
- input: its unit, with handlers
  sample: true
  strict: true
  given: add_unit plan '/bin/sleep 9999'; systemctl start plan
  earlier: [{lineinfile: {path: /etc/systemd/system/plan.service, insertafter: ^Type, line: Environment=A=b}, notify: [reload, restart]}]
  tasks: [service: {name: plan, state: started}]
  handlers: [{name: reload, service: {daemon_reload: true}}, {name: restart, service: {name: plan, state: restarted}}]
  effects: [restarts plan]
- input: a new drop-in, with two reloads
  strict: true
  given: add_unit plan '/bin/sleep 9999'; systemctl start plan; rm -rf /etc/systemd/system/plan.service.d
  earlier: [file: {path: /etc/systemd/system/plan.service.d, state: directory}, copy: {dest: /etc/systemd/system/plan.service.d/a.conf, content: "[Service]\nEnvironment=B=c\n"}]
  tasks: [service: {daemon_reload: true}, service: {name: plan, state: started, daemon_reload: true}]
  effects: []
- input: a file that it reads at its start
  given: add_unit plan '/bin/sleep 9999'; echo a >a.txt; systemctl restart plan
  earlier: [copy: {dest: /srv/plan/a.txt, content: b}]
  tasks: [service: {name: plan, state: started, restart_when_newer: [/srv/plan/a.txt]}]
  effects: [restarts plan]
- input: its link for the boot is removed
  given: add_unit plan '/bin/sleep 9999'
  earlier: [file: {path: /etc/systemd/system/multi-user.target.wants/plan.service, state: absent}]
  tasks: [service: {name: plan, enabled: true}]
  effects: [removes /etc/systemd/system/multi-user.target.wants/plan.service]
- input: a file that it reads at its start
  given: add_unit plan '/bin/sleep 9999'; echo a >a.txt; systemctl restart plan
  earlier: [copy: {dest: /srv/plan/a.txt, content: b}]
  tasks: [rolling_service: {name: plan, restart_when_newer: [/srv/plan/a.txt]}]
  effects: [restarts plan]
- input: the settings of its program
  needs: supervisor
  given: printf '[program:plan]\ncommand=sleep 9999\nstartsecs=0\n' >/etc/supervisor/conf.d/plan.conf; supervisorctl update
  earlier: [lineinfile: {path: /etc/supervisor/conf.d/plan.conf, line: autostart=false}, service: {name: supervisor, state: restarted}, wait_for: {path: /run/supervisor.sock}]
  tasks: [supervisorctl: {name: plan, state: started}]
  effects: [restarts supervisor]
- input: a module that needs it
  needs: apache
  given: a2dismod -qf proxy_http proxy
  earlier: [apache2_module: {name: proxy_http}]
  tasks: [apache2_module: {name: proxy, state: absent, force: true, ignore_configcheck: true}]
  effects: [disables Apache's module proxy]

# ---- Accounts and the system
- {input: its line in /etc/passwd, earlier: [replace: {path: /etc/passwd, regexp: "^(plan-a:.*)/bin/sh$", replace: '\1/bin/false'}], tasks: [user: {name: plan-a, shell: /bin/sh}], effects: []}
- {input: its home is removed, ansible: true, earlier: [file: {path: /home/plan-b, state: absent}], tasks: [user: {name: plan-b}], effects: [removes /home/plan-b]}
- {input: its line in /etc/group, earlier: [replace: {path: /etc/group, regexp: "^plan-g:x:4001", replace: "plan-g:x:4002"}], tasks: [group: {name: plan-g, gid: 4001}], effects: []}
- input: another key of its user
  sample: true
  given: id plan-k || useradd -m plan-k
  earlier: [authorized_key: {user: plan-k, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAB}]
  tasks: [authorized_key: {user: plan-k, exclusive: true, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA}]
  effects: [gives plan-k the SSH key ...AAAAAAAB, removes the SSH key ...AAAAAAAB of plan-k]
- input: its directory is removed
  given: id plan-k || useradd -m plan-k
  earlier: [file: {path: /home/plan-k/.ssh, state: absent}]
  tasks: [authorized_key: {user: plan-k, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA}]
  effects: [removes /home/plan-k/.ssh, gives plan-k the SSH key ...AAAAAAAA]
- {input: its file is removed, earlier: [file: {path: /etc/sudoers.d/plan, state: absent}], tasks: [sudoers: {name: plan, user: daemon, commands: /bin/true}], effects: [removes /etc/sudoers.d/plan, gives daemon sudo for /bin/true]}
- {input: its crontab is removed, earlier: [file: {path: /var/spool/cron/crontabs/daemon, state: absent}], tasks: [cron: {name: plan, job: "true", user: daemon, hour: "3", minute: "0"}], effects: [removes /var/spool/cron/crontabs/daemon]}
- {input: its file is removed, earlier: [file: {path: /etc/cron.d/plan, state: absent}], tasks: [cronvar: {name: A, value: b, cron_file: plan}], effects: [removes /etc/cron.d/plan]}
- {input: its file is replaced, earlier: [copy: {dest: /srv/plan/a.txt, content: ""}], given: touch a.txt, tasks: [pam_limits: {dest: /srv/plan/a.txt, domain: a, limit_type: soft, limit_item: nofile, value: "64"}], effects: []}
- input: its file is replaced
  given: echo 'auth required pam_unix.so' >a.txt
  earlier: [copy: {dest: /srv/plan/a.txt, content: "auth required pam_unix.so\n"}]
  tasks: [pamd: {path: /srv/plan, name: a.txt, type: auth, control: required, module_path: pam_unix.so, module_arguments: nullok, state: args_present}]
  effects: []
- {input: its link, earlier: [file: {path: /etc/localtime, src: /usr/share/zoneinfo/Asia/Tokyo, state: link}], tasks: [timezone: {name: Etc/UTC}], effects: []}
- {input: its file, earlier: [copy: {dest: /etc/hostname, content: "other\n"}], tasks: [hostname: {name: "${inventory_hostname}"}], effects: []}
- {input: its file is replaced, needs: tools, earlier: [copy: {dest: /etc/locale.gen, content: ""}], tasks: [locale_gen: {name: en_US.UTF-8}], effects: []}
- {input: its file is removed, earlier: [file: {path: /srv/plan/a.txt, state: absent}], tasks: [sysctl: {name: net.ipv4.tcp_syncookies, value: "1", sysctl_file: /srv/plan/a.txt}], effects: [removes /srv/plan/a.txt]}
- {input: its table is replaced, earlier: [copy: {dest: /srv/plan/a.txt, content: ""}], tasks: [mount: {path: /srv/plan/m, src: tmpfs, fstype: tmpfs, state: present, fstab: /srv/plan/a.txt}], effects: []}
- input: a package with a higher priority
  needs: repository
  given: only_repository; update-alternatives --remove-all plan-tool || true
  earlier: [apt: {name: plan-editor}]
  tasks: [alternatives: {name: plan-tool, link: /usr/local/bin/plan-tool, path: /bin/false, priority: 10, state: present}]
  effects: []

# ---- Keys and certificates
- {input: its file is replaced, earlier: [copy: {dest: /srv/plan/a, content: ""}], tasks: [htpasswd: {path: /srv/plan/a, name: a, password: a-long-password}], effects: [gives a a password in /srv/plan/a]}
- input: its file is replaced
  given: openssl genpkey -algorithm ed448 -out other.key
  earlier: [copy: {src: /srv/plan/other.key, dest: /srv/plan/a.key, remote_src: true}]
  tasks: [openssl_privatekey: {path: /srv/plan/a.key, type: Ed25519}]
  effects: [replaces the key /srv/plan/a.key]
- {input: its public key is replaced, earlier: [copy: {dest: /srv/plan/a.pub, content: ""}], tasks: [openssh_keypair: {path: /srv/plan/a, type: ed25519}], effects: []}
- input: their key
  given: openssl genpkey -algorithm ed25519 -out a.key; openssl genpkey -algorithm ed25519 -out other.key
  earlier: [copy: {src: /srv/plan/other.key, dest: /srv/plan/a.key, remote_src: true}]
  tasks:
    - openssl_csr: {path: /srv/plan/a.csr, privatekey_path: /srv/plan/a.key, common_name: a}
    - x509_certificate: {path: /srv/plan/a.crt, csr_path: /srv/plan/a.csr, privatekey_path: /srv/plan/a.key, provider: selfsigned}
  effects: [replaces the certificate /srv/plan/a.crt]

# ---- Packages
- input: the age of the lists
  sample: true
  strict: true
  housekeeping: true
  needs: repository
  given: only_repository
  between: touch -d '2 hours ago' /var/lib/apt/lists
  earlier: [apt: {update_cache: true, cache_valid_time: 3600}, copy: {dest: /srv/plan/a.txt, content: a}]
  tasks: [apt: {name: plan-lib, cache_valid_time: 3600}, apt: {name: plan-new, state: latest, cache_valid_time: 3600}, apt: {upgrade: dist, cache_valid_time: 3600}]
  effects: []
- input: the age of the lists, with a handler
  strict: true
  housekeeping: true
  ansible: true
  needs: repository
  given: only_repository
  between: touch -d '2 hours ago' /var/lib/apt/lists
  earlier: [copy: {dest: /srv/plan/a.txt, content: a}]
  tasks: [{package: {name: plan-lib, cache_valid_time: 3600}, notify: afterwards}]
  handlers: [{name: afterwards, command: "true"}]
  effects: []
- input: its lists get a newer version, with a handler
  sample: true
  needs: repository
  given: only_repository
  between: apt-get install -qq --allow-downgrades plan-new=1; sed -i '/^Version. 2/s/2/0/' /var/lib/apt/lists/*_Packages; rm -f /var/cache/apt/*.bin; touch -d '2 hours ago' /var/lib/apt/lists /var/lib/apt/lists/*_Packages
  earlier: [copy: {dest: /srv/plan/a.txt, content: a}]
  tasks: [{apt: {name: plan-new, state: latest, cache_valid_time: 3600}, notify: afterwards, register: new}, {command: "true", when: new.changed}]
  handlers: [{name: afterwards, command: "true"}]
  effects: []
- input: its lists get a newer version, and nothing else changes
  ansible: true
  needs: repository
  given: only_repository
  between: apt-get install -qq --allow-downgrades plan-new=1; sed -i '/^Version. 2/s/2/0/' /var/lib/apt/lists/*_Packages; rm -f /var/cache/apt/*.bin; touch -d '2 hours ago' /var/lib/apt/lists /var/lib/apt/lists/*_Packages
  earlier: []
  tasks: [apt: {upgrade: dist, update_cache: true}]
  effects: []
- input: the age of the lists, for the newest package with a handler
  strict: true
  housekeeping: true
  needs: repository
  given: only_repository
  earlier: [apt: {update_cache: true}, copy: {dest: /srv/plan/a.txt, content: a}]
  tasks: [{apt: {name: plan-new, state: latest}, notify: afterwards}]
  handlers: [{name: afterwards, command: "true"}]
  effects: []
- input: a package is no longer held
  needs: repository
  given: only_repository; apt-get install -qq plan-new=1; apt-mark hold plan-new
  earlier: [dpkg_selections: {name: plan-new, selection: install}]
  tasks: [apt: {upgrade: dist}]
  effects: []
- input: its pin is removed
  needs: repository
  given: "only_repository; printf 'Package: plan-new\\nPin: version 1\\nPin-Priority: 1001\\n' >/etc/apt/preferences.d/plan"
  earlier: [file: {path: /etc/apt/preferences.d/plan, state: absent}]
  tasks: [package: {name: plan-new, state: latest}]
  effects: [removes /etc/apt/preferences.d/plan]
- {input: a package is no longer needed, needs: repository, given: only_repository; apt-get install -qq plan-app, earlier: [apt: {name: plan-app, state: absent}], tasks: [apt: {autoremove: true}], effects: [removes package plan-app, removes package plan-lib]}
- {input: what it depends on is removed, needs: repository, given: only_repository, earlier: [apt: {name: plan-lib, state: absent}], tasks: [apt: {name: plan-app}], effects: [removes package plan-lib, removes package plan-app]}
- {input: an upgrade passes its version, needs: repository, given: only_repository, earlier: [apt: {upgrade: dist}], tasks: [apt: {name: plan-new=1, allow_downgrade: true}], effects: []}
- input: its package is purged
  needs: repository
  given: only_repository; apt-get install -qq plan-lib
  earlier: [apt: {name: plan-lib, state: absent, purge: true}]
  tasks: [file: {path: /etc/plan-lib, state: directory}]
  effects: [removes package plan-lib]
- input: a new source
  needs: repository
  given: "only_repository; : >/etc/apt/sources.list; apt-get update -qq"
  earlier: [apt_repository: {repo: "deb [trusted=yes] copy:/srv/given/repository ./", filename: plan}, apt: {name: plan-lib}]
  tasks: [package_facts: {}, {copy: {dest: /srv/plan/a.txt, content: a}, when: "ansible_facts.packages['plan-lib']??"}]
  effects: []
- input: the file with its line is replaced
  needs: repository
  given: only_repository
  earlier: [copy: {dest: /etc/apt/sources.list, content: ""}]
  tasks: [apt_repository: {repo: "deb [trusted=yes] copy:/srv/given/repository ./", filename: plan}]
  effects: []
- input: its file is removed
  needs: repository
  given: only_repository
  earlier: [file: {path: /etc/apt/sources.list.d/plan.sources, state: absent}]
  tasks: [deb822_repository: {name: plan, uris: "copy:/srv/given/repository", suites: ./, enabled: false}]
  effects: [removes /etc/apt/sources.list.d/plan.sources]
- input: its keyring is removed
  needs: tools
  given: mv /etc/apt/trusted.gpg.d/debian-archive-bullseye-stable.asc /srv/given/key.asc || true
  earlier: [file: {path: /etc/apt/trusted.gpg, state: absent}, file: {path: /etc/apt/trusted.gpg.d, state: absent}, copy: {src: /srv/plan/keys/, dest: /etc/apt/trusted.gpg.d/, remote_src: true}]
  tasks: [command: {cmd: cp -a /etc/apt/trusted.gpg.d /srv/plan/keys, creates: /srv/plan/keys}, apt_key: {file: /srv/given/key.asc}]
  effects: [removes /etc/apt/trusted.gpg.d]
- {input: its package is installed again, needs: repository, given: only_repository; apt-get install -qq plan-new=1, earlier: [apt: {name: plan-new=2, allow_change_held_packages: true}], tasks: [dpkg_selections: {name: plan-new, selection: hold}], effects: []}
- {input: another answer, earlier: [debconf: {name: plan, question: plan/a, vtype: string, value: b}], tasks: [debconf: {name: plan, question: plan/a, vtype: string, value: a}], effects: []}
- {input: its diversion is removed, earlier: [dpkg_divert: {path: /srv/plan/a.txt, state: absent}], tasks: [dpkg_divert: {path: /srv/plan/a.txt}], effects: [removes the diversion of /srv/plan/a.txt]}
- {input: its file is removed, earlier: [file: {path: /srv/plan/a.repo, state: absent}], tasks: [yum_repository: {name: a, description: a, baseurl: "file:///srv", reposdir: /srv/plan}], effects: [removes /srv/plan/a.repo]}
- input: its environment is removed
  needs: tools
  given: "mkdir -p w/plan-1.dist-info; printf 'Name: plan\\nVersion: 1\\nMetadata-Version: 2.1\\n' >w/plan-1.dist-info/METADATA; printf 'Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\n' >w/plan-1.dist-info/WHEEL; : >w/plan-1.dist-info/RECORD; cd w; python3 -m zipfile -c ../plan-1-py3-none-any.whl plan-1.dist-info"
  earlier: [file: {path: /srv/plan/venv, state: absent}]
  tasks: [pip: {name: plan, virtualenv: /srv/plan/venv, virtualenv_command: python3 -m venv, extra_args: --no-index --find-links /srv/plan}]
  effects: [removes /srv/plan/venv]
- input: its package.json
  needs: node
  given: echo '{}' >package.json
  earlier: [copy: {dest: /srv/plan/package.json, content: '{"dependencies": {"cut-lib": "1"}}'}]
  tasks: [npm: {path: /srv/plan, registry: "http://127.0.0.1:8099/npm/"}]
  effects: []
- input: its key is removed
  needs: rpm_tools
  earlier: [rpm_key: {key: /etc/apt/trusted.gpg.d/debian-archive-bookworm-automatic.asc, state: absent}]
  tasks: [rpm_key: {key: /etc/apt/trusted.gpg.d/debian-archive-bookworm-automatic.asc}]
  effects: [removes the rpm key /etc/apt/trusted.gpg.d/debian-archive-bookworm-automatic.asc]

# ---- Networks
- input: its chain is flushed
  sample: true
  given: iptables -N PLAN || true
  earlier: [iptables: {chain: PLAN, flush: true}]
  tasks: [iptables: {chain: PLAN, source: 10.1.1.1, jump: RETURN}]
  effects: [removes the rules of PLAN]
- input: its chain is flushed
  given: iptables -F PLAN || true
  earlier: [iptables: {chain: PLAN, flush: true}]
  tasks: [iptables_chain: {chain: PLAN, rules: [{source: 10.1.1.2, jump: RETURN}]}]
  effects: [removes the rules of PLAN]
- input: a rule is added to its chain
  given: iptables -F PLAN || true
  earlier: [iptables: {chain: PLAN, source: 10.1.1.3, jump: RETURN}]
  tasks: [iptables_chain: {chain: PLAN, rules: [{source: 10.1.1.2, jump: RETURN}]}]
  effects: ['removes the rule "-s 10.1.1.3/32 -j RETURN" of PLAN']
- input: its namespace is removed
  earlier: [network_namespace: {name: plan, state: absent}]
  tasks: [network_namespace: {name: plan}, network_link: {name: plan0, type: bridge, namespace: plan}]
  effects: [removes network namespace plan]
- input: the firewall is reset
  needs: ufw
  earlier: [ufw: {state: reset}]
  tasks: [ufw: {rule: allow, port: "81"}]
  effects: [removes all rules of the firewall, opens port 81]
- input: its zone is replaced
  needs: firewalld
  earlier: [copy: {src: /usr/lib/firewalld/zones/public.xml, dest: /etc/firewalld/zones/public.xml, remote_src: true}]
  tasks: [firewalld: {port: 81/tcp, zone: public, state: enabled, permanent: true, offline: true}]
  effects: [opens port 81/tcp in the zone public]

# ---- Disks
- {input: its partition is removed, needs: block, given: empty_devices, earlier: [parted: {device: /srv/given/a.device, number: 1, state: absent}], tasks: [parted: {device: /srv/given/a.device, number: 1, state: present}], effects: [removes partition 1 of /srv/given/a.device]}
- {input: it is wiped, needs: block, given: empty_devices, earlier: [filesystem: {dev: /srv/given/a.device, state: absent}], tasks: [filesystem: {dev: /srv/given/a.device, fstype: ext2}], effects: [removes the file system on /srv/given/a.device]}
- input: their group is removed
  needs: block
  given: empty_devices
  earlier: [lvg: {vg: plan, state: absent, force: true}]
  tasks: [lvg: {vg: plan, pvs: /srv/given/a.device}, lvol: {vg: plan, lv: a, size: 4m, active: false, opts: -Zn}]
  effects: [removes volume group plan]

# ---- SELinux, on a stored policy
- {input: its file is replaced, needs: selinux, earlier: [copy: {dest: /etc/selinux/config, content: "SELINUX=permissive\nSELINUXTYPE=cut\n"}], tasks: [selinux: {state: disabled}], effects: []}
- {input: another value, needs: selinux, earlier: [seboolean: {name: cut, state: false, persistent: true, ignore_selinux_state: true}], tasks: [seboolean: {name: cut, state: true, persistent: true, ignore_selinux_state: true}], effects: []}
- input: its rule is removed
  needs: selinux
  earlier: [sefcontext: {target: /srv/plan, setype: cut_file_t, state: absent, reload: false, ignore_selinux_state: true}]
  tasks: [sefcontext: {target: /srv/plan, setype: cut_file_t, reload: false, ignore_selinux_state: true}]
  effects: [removes the SELinux context of /srv/plan]
- input: its port is removed
  needs: selinux
  earlier: [seport: {ports: 81, proto: tcp, setype: cut_port_t, state: absent, reload: false, ignore_selinux_state: true}]
  tasks: [seport: {ports: 81, proto: tcp, setype: cut_port_t, reload: false, ignore_selinux_state: true}]
  effects: [removes the SELinux type of port 81]

# ---- Databases
- input: their database is dropped
  needs: postgresql
  earlier: [{postgresql_db: {name: plan, state: absent}, become: true, become_user: postgres}]
  tasks:
    - {postgresql_db: {name: plan}, become: true, become_user: postgres}
    - {postgresql_schema: {name: plan, login_db: plan}, become: true, become_user: postgres}
    - {postgresql_ext: {name: citext, db: plan}, become: true, become_user: postgres}
  effects: [removes database plan]
- input: its role is dropped
  needs: postgresql
  earlier: [{postgresql_user: {name: plan, state: absent}, become: true, become_user: postgres}]
  tasks:
    - {postgresql_user: {name: plan}, become: true, become_user: postgres}
    - {postgresql_privs: {database: postgres, type: group, objs: pg_monitor, roles: plan}, become: true, become_user: postgres}
  effects: [removes database role plan, gives plan a database login, grants membership in pg_monitor for plan]
- input: a new function in its schema
  needs: postgresql
  earlier: [{postgresql_ext: {name: citext, db: postgres}, become: true, become_user: postgres}]
  tasks: [{postgresql_privs: {database: postgres, type: function, objs: ALL_IN_SCHEMA, privs: EXECUTE, roles: pg_monitor}, become: true, become_user: postgres}]
  effects: [grants EXECUTE on ALL FUNCTIONS IN SCHEMA public for pg_monitor]
- input: an import drops it
  needs: mariadb
  given: echo 'DROP DATABASE plan;' >drop.sql
  earlier: [mysql_db: {name: plan, state: import, target: /srv/plan/drop.sql}]
  tasks: [mysql_db: {name: plan}]
  effects: [replaces the content of database plan]
- input: its accounts on all hosts are dropped
  needs: mariadb
  earlier: [mysql_user: {name: plan, host_all: true, state: absent}]
  tasks: [mysql_user: {name: plan, host: 10.1.1.1}]
  effects: [removes database user plan, gives plan@10.1.1.1 a database login]

# ---- Containers
- input: its compose file
  needs: docker compose
  given: &project "remove_containers; echo A=a >.env; echo B=a >/srv/given/b.env; printf 'services:\\n  app:\\n    image: plan-base\\n    command: /bin/busybox sleep 9999\\n    stop_signal: KILL\\n    network_mode: none\\n    env_file:\\n      - /srv/given/b.env\\n    environment: {A: $A, C: a}\\n' >compose.yaml"
  earlier: [replace: {path: /srv/plan/compose.yaml, regexp: "C: a", replace: "C: b"}]
  tasks: &compose [docker_compose_v2: {project_src: /srv/plan}]
  effects: [replaces service app of compose project /srv/plan]
- {input: its .env, needs: docker compose, given: *project, earlier: [copy: {dest: /srv/plan/.env, content: A=b}], tasks: *compose, effects: [replaces service app of compose project /srv/plan]}
- {input: the env_file of a service, needs: docker compose, given: *project, earlier: [copy: {dest: /srv/given/b.env, content: B=b}], tasks: *compose, effects: [replaces service app of compose project /srv/plan]}
- {input: an override, needs: docker compose, given: *project, earlier: [copy: {dest: /srv/plan/compose.override.yaml, content: "services: {app: {environment: {D: b}}}"}], tasks: *compose, effects: [replaces service app of compose project /srv/plan]}
- input: its env_file
  needs: docker
  given: remove_containers; echo A=a >a.txt
  earlier: [copy: {dest: /srv/plan/a.txt, content: A=b}]
  tasks: [docker_container: {name: plan, image: plan-base, command: /bin/busybox sleep 9999, network_mode: none, stop_signal: SIGKILL, env_file: /srv/plan/a.txt}]
  effects: [replaces container plan]
- input: its image is built again
  ansible: true
  needs: docker
  given: remove_containers; printf 'FROM plan-base\nENV A=a\n' >Dockerfile; docker build -qt plan-app .; printf 'FROM plan-base\nENV A=b\n' >Dockerfile
  earlier: [docker_image: {name: plan-app, source: build, force_source: true, build: {path: /srv/plan, pull: false}}]
  tasks: [docker_container: {name: plan, image: plan-app, command: /bin/busybox sleep 9999, network_mode: none, stop_signal: SIGKILL}]
  effects: [replaces container plan]
- input: its daemon restarts
  needs: docker
  given: remove_containers
  earlier: [service: {name: docker, state: restarted}]
  tasks: [docker_container: {name: plan, image: plan-base, command: /bin/busybox sleep 9999, network_mode: none, stop_signal: SIGKILL}]
  effects: [restarts docker]
- input: its image is removed
  needs: docker
  given: remove_containers; printf 'FROM plan-base\nENV A=c\n' >Dockerfile
  earlier: [docker_image: {name: plan-built, state: absent}]
  tasks: [docker_image_build: {name: plan-built, path: /srv/plan}]
  effects: ["removes image plan-built:latest"]
- input: its image is removed
  needs: docker registry
  earlier: [docker_image: {name: "127.0.0.1:5000/cut", state: absent}]
  tasks: [docker_image_pull: {name: "127.0.0.1:5000/cut", pull: not_present}]
  effects: ["removes image 127.0.0.1:5000/cut:latest"]
- input: its file is removed
  needs: docker registry
  earlier: [file: {path: /srv/plan/config.json, state: absent}]
  tasks: [docker_login: {registry_url: "127.0.0.1:5000", username: a, password: a-long-password, config_path: /srv/plan/config.json}]
  effects: [removes /srv/plan/config.json]
- {input: it is removed, needs: docker, earlier: [docker_volume: {name: plan, state: absent}], tasks: [docker_volume: {name: plan}], effects: [removes volume plan]}
- {input: it is removed, needs: docker, earlier: [docker_network: {name: plan, state: absent}], tasks: [docker_network: {name: plan}], effects: [removes docker network plan]}
- input: its directory on the host
  ansible: true
  needs: docker
  given: printf 'FROM plan-base\nENV A=a\n' >Dockerfile
  earlier: [lineinfile: {path: /srv/plan/Dockerfile, line: ENV B=b}]
  tasks: [docker_image: {name: plan-app, source: build, force_source: true, build: {path: /srv/plan, pull: false}}]
  effects: []
- input: its settings are replaced
  needs: docker
  earlier: [copy: {dest: /etc/docker/daemon.json, content: "{}"}]
  tasks: [docker_daemon: {settings: {debug: false, max-concurrent-downloads: 2}}]
  effects: [restarts dockerd]
