# Alternatives for the arguments of each module, in the order of their use in public playbooks. Each entry of "arguments" adds one alternative to a
# task, chosen at random; null adds nothing. HERE is the directory of the case (see "prepare"), NN its number, and "RAW 0644" the text 0644 without quotes.
# plain: no odd names of directories; before: shell commands before all cases; prepare: alternatives in the directory of a case;
# result: the returned values to compare; always: a pattern of the tasks that change in every run.
# diffs: Ansible prints the lines of files, which are compared too.
# shared: the cases change the same thing, so that a check and a second run have other results.

file:
  arguments:
  - [{path: HERE/new, state: directory}, {path: HERE/new/a b/ç, state: directory}, {path: HERE/dir, state: directory, recurse: true}, {path: HERE/dir/, state: directory}, {path: HERE/dir, recurse: true},
     {path: HERE/file, state: directory}, {path: HERE/dirlink, state: directory}, {path: HERE/new, state: touch}, {path: HERE/file, state: touch}, {path: HERE/dir, state: touch, modification_time: preserve}, {path: HERE/file, state: touch, modification_time: preserve, access_time: preserve},
     {path: HERE/none/new, state: touch}, {path: HERE/file}, {path: HERE/link}, {path: HERE/none}, {path: HERE/none, state: file}, {path: HERE/dir, state: absent}, {path: HERE/dirlink, state: absent},
     {path: HERE/none, state: absent}, {path: "HERE/-odd é'\"$x", state: absent}, {path: "HERE/-odd é'\"$x", state: file}, {path: HERE/fifo, state: absent}, {path: HERE/dangling, state: absent},
     {path: HERE/new, state: link, src: file}, {path: HERE/new, state: link, src: none}, {path: HERE/new, state: link, src: none, force: true}, {path: HERE/file, state: link, src: dir}, {path: HERE/file, state: link, src: dir, force: true},
     {path: HERE/link, state: link, src: file}, {path: HERE/link, state: link, src: "-odd é'\"$x"}, {path: HERE/dir, state: link, src: file, force: true}, {path: HERE/empty, state: hard, src: HERE/file}, {path: HERE/new, state: hard, src: HERE/file},
     {path: HERE/new, state: hard, src: file}, {dest: HERE/new, state: directory}, {name: HERE/file}]
  - mode: [~, ~, ~, "RAW 0644", '0600', 'u=rwX,g=rX,o=', 'a+X', 'o+t,g+s', "RAW 0755", 'ug+w,o-rwx', '04711', u=g]
  - owner: [~, ~, ~, daemon, '2', "RAW 2", nonesuch]
  - group: [~, ~, ~, adm, 4]
  - follow: [~, ~, ~, false, 'no']
  - attributes: [~, ~, ~, ~, ~, ~, +A, RAW -A]
  result: [r.changed]
  always: touch

command:
  plain: true
  arguments:
  - [{free: echo a  b}, {free: "echo 'a  b' \"c d\" e\\ f"}, {free: echo $HOME ~ * `id`}, {free: ls HERE}, {free: touch HERE/new creates=HERE/new}, {free: touch HERE/new chdir=HERE}, {free: cat -- HERE/latin},
     {cmd: cat crlf, chdir: HERE}, {cmd: pwd, chdir: HERE/dirlink}, {argv: [printf, '%s|', 'a b', "c'd", '', -e, é]}, {cmd: /bin/sh -c "exit 7"}, {cmd: sh -c 'echo out; echo err >&2'}, {cmd: HERE/run -x "y z"}, {cmd: ./run a, chdir: HERE},
     {cmd: "echo a\necho b"}, {cmd: "echo 'a\nb'"}, {cmd: HERE/file}, {cmd: HERE/dir}, {cmd: 'false'}, {cmd: "printf '\\n\\na\\n\\n'"}, {cmd: "printf 'a\\tb\\r\\nc\\0d'"}, {cmd: cat, stdin: "a\nb é"}, {cmd: cat, stdin: a, stdin_add_newline: false}, {cmd: "printf 'a\\n\\n'", strip_empty_ends: false}, {free: "echo a=b c=d creates"}, {free: "echo 'creates=x'"},
     {cmd: 'echo #a; b'}, {cmd: "echo \"it's\""}, {free: "echo 'open"}, {cmd: ''}, {cmd: env -i A=b env}]
  - args: [~, ~, ~, {chdir: HERE}, {creates: HERE/file}, {creates: "HERE/fi*"}, {removes: HERE/none}, {removes: HERE/dangling}, {creates: HERE/dangling}]
  result: [r.changed, r.rc, r.stdout, r.stderr, r.stdout_lines, r.stderr_lines, r.cmd]
  always: .

set_fact:
  arguments:
  - [{factNN: a}, {factNN: 'yes'}, {factNN: "RAW yes"}, {factNN: "RAW 007"}, {factNN: '007'}, {factNN: 1.50}, {factNN: "RAW 1.50"}, {factNN: "RAW 1e3"}, {factNN: [1, a, null]}, {factNN: {a: {b: [x]}, 'c d': é}}, {factNN: "{{ [1, 2] }}"},
     {factNN: "{{ 1 + 1 }}"}, {factNN: "{{ 1 + 1 }} "}, {factNN: "{{ '1' }}"}, {factNN: "{{ 'a' in ['a'] }}"}, {factNN: "{{ {'a': 1} }}"}, {factNN: "{{ inventory_hostname | upper }}"}, {factNN: "{{ none_such | default('x') }}"}, {factNN: "{{ none_such }}"},
     {factNN: ''}, {factNN: ' a '}, {factNN: "a\nb\n"}, {factNN: "{{ [3, 1, 2] | sort | join(',') }}"}, {factNN: "{{ 'a,b' | split(',') }}"}, {factNN: "{{ '[1, 2]' }}"}, {factNN: "{{ 7 / 2 }}"}, {factNN: "{{ 7 // 2 }}"}, {factNN: "{{ 'TRUE' | bool }}"},
     {factNN: "RAW 2020-01-01"}, {factNN: "RAW 12:30"}, {factNN: "RAW 0x1f"}, {factNN: "RAW 1_000"}, {factNN: "RAW ~"}, {factNN: "{{ 10 | string }}"}, {factNN: "{{ ['a'] * 2 }}"}, {factNN: "{{ 'a' if false else 'b' }}"}]
  - [{}, {}, {cacheable: true}, {otherNN: b}, {loop: [1, 2], factNN: "{{ item }}"}, {vars: {v: 3}, otherNN: "{{ v }}"}]
  result: [factNN, otherNN, r.changed, r.ansible_facts.factNN]

template:
  diffs: true
  arguments:
  - src: [page.j2, page.j2, plain.conf, vars.j2, sub/loop.j2, none.j2, header.j2]
  - dest: [HERE/new, HERE/file, HERE/link, HERE/dir, HERE/dir/, HERE/none/new, "HERE/-odd é'\"$x", HERE/crlf, HERE/dangling]
  - mode: [~, ~, '0600', "RAW 0644", u=rw, g-r]
  - owner: [~, ~, ~, daemon]
  - backup: [~, ~, ~, true]
  - force: [~, ~, ~, false]
  - validate: [~, ~, ~, ~, grep -q a %s, 'false']
  - vars: [~, ~, ~, {v: "é'\"<&> $x"}, {v: 1}]
  - [{}, {}, {}, {group: '4'}, {follow: true}]
  result: [r.changed, r.dest, r.checksum, r.mode, r.size]

copy:
  diffs: true
  arguments:
  - [{content: ''}, {content: a}, {content: "a\r\nb\n"}, {content: "é $x ~"}, {content: {a: [1, "é"]}}, {content: [1, 2]}, {content: "RAW 10"}, {content: "RAW true"}, {content: "RAW 007"}, {src: plain}, {src: latin}, {src: tree}, {src: tree/}, {src: "odd é'$x"}, {src: none},
     {src: HERE/file, remote_src: true}, {src: HERE/dir, remote_src: true}, {src: HERE/dir/, remote_src: true}, {src: HERE/link, remote_src: true}, {src: HERE/run, remote_src: true}, {src: HERE/none, remote_src: true}, {src: HERE/latin, remote_src: true}]
  - dest: [HERE/new, HERE/file, HERE/link, HERE/dir, HERE/dir/, HERE/none/new, HERE/none/, "HERE/-odd é'\"$x", HERE/dangling, HERE/dirlink, HERE/dirlink/, HERE/empty]
  - mode: [~, ~, ~, '0600', "RAW 0644", preserve, 'u=rwX,go=']
  - owner: [~, ~, ~, daemon]
  - backup: [~, ~, ~, true]
  - force: [~, ~, ~, false]
  - directory_mode: [~, ~, ~, '0711']
  - validate: [~, ~, ~, ~, grep -q a %s]
  - [{}, {}, {}, {group: adm}, {follow: true}, {local_follow: false}]
  result: [r.changed, r.dest, r.checksum, r.mode]

shell:  # Only a command that reads its input gets one: Ansible fails if the command has ended before it writes.
  plain: true
  arguments:
  - [{free: echo a  b}, {free: "cd HERE; ls | sort -r | head -3"}, {free: 'echo ${HOME:-none} $0'}, {free: "echo $((1 + 1)) >HERE/new"}, {free: touch HERE/new creates=HERE/new}, {free: "cat <<E\n  é\nE\n"}, {free: "exit 3"}, {free: "a=b; echo $a"}, {cmd: "cat; echo 'a\\nb'", stdin: "x\n"},
     {cmd: "set -o pipefail; false | true", executable: /bin/bash}, {cmd: cat HERE/latin | wc -c}, {cmd: 'echo "a" # x'}, {cmd: "false || echo \"it's\""}, {cmd: "for i in 1 2; do\n  echo $i\ndone"}, {cmd: 'sleep 0 & wait; echo $?'}, {cmd: "echo a; false"}, {cmd: 'read x; echo "$x"', stdin: a b},
     {free: "echo a=b | tr a c"}, {free: "printf 'a\\n\\n\\n'"}, {free: "ls HERE/*.none 2>/dev/null"}, {free: "echo a \\\n  b"}, {free: "echo \"a   b\"   c"}, {free: "awk 'BEGIN { print \"{}\" }'"}, {cmd: "echo out; echo err >&2; exit 1"}]
  - args: [~, ~, ~, {chdir: HERE}, {chdir: HERE/none}, {creates: HERE/file}, {creates: "HERE/fi*"}, {removes: HERE/none}, {executable: /bin/bash}, ~]
  result: [r.changed, r.rc, r.stdout, r.stderr, r.stdout_lines, r.cmd]
  always: .

fail:
  arguments:
  - [{msg: a b}, {msg: "é '\"$x"}, {}, {msg: "{{ 1 + 1 }}"}, {msg: "{{ none_such }}"}, {msg: [a, b]}]
  - when: [~, false, 1 == 1, none_such is defined, "'a' in 'abc'", [true, false], "'' | length", not false and (1 > 2 or 3 > 2)]
  result: [r.failed, r.msg, r.skipped]

lineinfile:
  diffs: true
  arguments:
  - path: [HERE/lines, HERE/lines, HERE/lines, HERE/file, HERE/crlf, HERE/latin, HERE/empty, HERE/none, HERE/link, "HERE/-odd é'\"$x"]
  - [{line: a=1}, {line: a=5, regexp: '^a='}, {line: a=5, regexp: '^\s*a\s*='}, {line: "a='x' \"y\" $z \\1", regexp: ^b}, {line: '  a=3'}, {line: 'b = x y ', regexp: '^b\b.*$'}, {line: c=1, regexp: ^c}, {line: 'x\1y', regexp: '^(a)=', backrefs: true}, {line: '\g<1>9', regexp: '^(b ?=)', backrefs: true},
     {line: 'none', regexp: '^none(.)', backrefs: true}, {line: é=5, regexp: ^é=}, {line: '', regexp: '^\s+a'}, {regexp: '^a', state: absent}, {line: end, state: absent}, {regexp: '^$', state: absent}, {regexp: none, state: absent}, {line: a, search_string: 'x y'}, {line: "# a=1\t", regexp: '^#?a='},
     {line: "RAW 5", regexp: '^a'}, {line: a, regexp: '(unclosed'}, {line: "new"}, {line: '[s]'}, {search_string: '=', state: absent}, {line: 'x#y'}]
  - [{}, {}, {}, {insertafter: '^a'}, {insertafter: EOF}, {insertafter: '^\[s\]'}, {insertbefore: BOF}, {insertbefore: '^end'}, {insertbefore: '^a'}, {insertafter: none}, {insertbefore: none}, {insertafter: '^a', firstmatch: true}, {insertafter: BOF}, {insertbefore: EOF}]
  - create: [~, ~, true]
  - backup: [~, ~, ~, ~, true]
  - mode: [~, ~, ~, ~, '0600']
  - validate: [~, ~, ~, ~, ~, grep -q a %s]
  result: [r.changed]

debug:
  arguments:
  - [{msg: a}, {msg: "{{ [1, 2] }}"}, {var: "[1, 'a']"}, {var: none_such}, {msg: "{{ none_such }}"}, {}, {msg: {a: 1}}, {var: inventory_hostname}, {var: "1 + 1"}, {msg: "é \t x"}, {msg: "RAW yes"}, {var: groups.all}, {msg: [a, "{{ 1 }}"]}, {msg: ''}, {free: msg=a}, {free: msg="a b"}, {free: var=groups.all}, {msg: a, var: b}]
  - when: [~, ~, ~, false, inventory_hostname == 'testhost']
  - loop: [~, ~, ~, ~, [1, 2], []]
  result: [r.changed, r.msg, r.skipped, r.failed]

stat:
  arguments:
  - path: [HERE/file, HERE/link, HERE/dir, HERE/dirlink, HERE/dangling, HERE/fifo, HERE/none, HERE/run, "HERE/-odd é'\"$x", HERE/empty, HERE/file/x, HERE/dir/, HERE/latin]
  - follow: [~, ~, true]
  - get_checksum: [~, ~, false]
  - checksum_algorithm: [~, ~, sha256, md5, sha512]
  - get_mime: [true, true, false]
  - get_attributes: [true, true, false]
  result: [r.changed, r.stat.mimetype, r.stat.charset, r.stat.attr_flags, r.stat.attributes, r.stat.exists, r.stat.mode, r.stat.size, r.stat.isdir, r.stat.islnk, r.stat.isreg, r.stat.isfifo, r.stat.pw_name, r.stat.gid, r.stat.checksum, r.stat.lnk_source, r.stat.lnk_target, r.stat.executable, r.stat.path, r.stat.mtime, r.stat.nlink, r.stat.xoth]

apt:
  plain: true
  before: &repository |
    echo 'Dir::Etc::sourcelist "/dev/null"; Dir::Etc::sourceparts "/srv/sources"; Acquire::Languages "none";' >/etc/apt/apt.conf.d/99gen
    mkdir -p /srv/sources; echo 'deb [trusted=yes] file:/srv/repository ./' >/srv/sources/gen.list
    apt-get update -qq; apt-mark showauto | xargs apt-mark manual >/dev/null
  prepare: ['', '', apt-get install -qq --no-install-recommends genNN=1.0 >/dev/null, apt-get install -qq genNN=2.0 >/dev/null, apt-get install -qq genNN=1.0 genlibNN >/dev/null; apt-mark hold genNN >/dev/null]
  arguments:
  - name: [genNN, genNN, genNN, [genNN, genlibNN], 'genNN,genlibNN', genNN=1.0, genNN=2.0, 'genNN=1*', 'genNN>=1.0', genNN:all, genNN=9, nonesuchNN, [], '', [genNN, genNN], genvirtualNN, ' genNN ']
  - state: [~, present, present, absent, absent, latest, latest, installed, removed]
  - install_recommends: [~, ~, ~, false, 'no']
  - purge: [~, ~, ~, true]
  - autoremove: [~, ~, ~, ~, true]
  - only_upgrade: [~, ~, ~, ~, true]
  - allow_downgrade: [~, ~, ~, true]
  - force: [~, ~, ~, ~, ~, true]
  - policy_rc_d: [~, ~, ~, ~, 101]
  - default_release: [~, ~, ~, ~, bookworm]
  result: [r.changed]

assert:
  arguments:
  - that: [true, false, 1 == 1, "inventory_hostname == 'x'", [true, 1 == 1], [true, 1 == 2], none_such is undefined, none_such == 1, "'a' in groups", "groups.all | length == 1", "'1' == 1", "1.0 == 1", [], "not ''", "'1.10' is version('1.9', '>')", "'abc' is match('b')", "'abc' is search('b')", "[] or 'a'"]
  - [{}, {}, {msg: a b}, {fail_msg: "é '\"", success_msg: "{{ 1 }}"}]
  - quiet: [~, ~, true]
  result: [r.changed, r.failed, r.msg]

wait_for:
  plain: true
  arguments:
  - [{path: HERE/file}, {path: HERE/none}, {path: HERE/none, state: absent}, {path: HERE/file, state: absent}, {path: HERE/file, search_regex: 'b=(\d)'}, {path: HERE/file, search_regex: '(?P<k>b)=(\d)'}, {path: HERE/latin, search_regex: b}, {path: HERE/crlf, search_regex: '2$'}, {path: HERE/file, search_regex: none}, {path: HERE/dangling}, {path: HERE/dir},
     {port: 8099}, {port: 8099, host: localhost}, {port: 8098}, {port: 8098, state: stopped}, {port: 8099, state: stopped}, {port: 8099, state: drained}, {host: 127.0.0.1, port: 8098, state: absent}, {timeout: 1}, {port: 8099, path: HERE/file}, {host: nonesuch.invalid, port: 1}, {delay: 0, path: HERE/link}]
  - timeout: [1]
  - sleep: [~, ~, 1]
  - msg: [~, ~, "a 'é'"]
  result: [r.changed, r.failed]

user:
  plain: true
  prepare: ['', '', useradd -m guNN, useradd -m -s /bin/sh -c 'a b' -G adm guNN, groupadd guNN, "useradd -M -d /srv/gen/NN/home -p '$6$saltsalt$abc./DEF' guNN; usermod -L guNN", useradd -r -G audio -e 2030-01-01 guNN, mkdir -p /home/guNN]
  arguments:
  - name: [guNN, guNN, guNN, guNN, guNN, guNN, guNN_a.b, 'guNN-', GUNN]
  - [{state: present}, {}, {}, {}, {state: absent}, {state: absent, remove: true}, {state: absent, force: true}]
  - comment: [~, ~, ~, "é, ü", "a 'b' \"c\"", '', a b, 'x$y']
  - shell: [~, ~, ~, /bin/sh, /bin/false, /usr/sbin/nologin, /none/sh]
  - home: [~, ~, ~, HERE/home, "HERE/home dir", /home/guNN]
  - [{}, {}, {}, {create_home: false}, {createhome: 'no'}, {move_home: true}]
  - group: [~, ~, ~, adm, users, 4, nonesuch]
  - [{}, {}, {}, {groups: [adm, audio]}, {groups: 'adm,audio'}, {groups: []}, {groups: ''}, {groups: adm, append: true}, {groups: [audio], append: true}, {groups: [nonesuch]}]
  - uid: [~, ~, ~, "RAW 30NN", '30NN', 1]
  - [{}, {}, {}, {password: '!'}, {password: '*'}, {password: '$6$saltsalt$abc./DEF'}, {password: '$6$other$abc./DEF', update_password: on_create}, {password: ''}]
  - [{}, {}, {}, {system: true}, {expires: 1893456000}, {expires: -1}, {expires: 1893499999.5}, {password_lock: true}, {password_lock: false}, {non_unique: true}, {password_expire_max: 90, password_expire_min: 1}]
  result: [r.changed, r.name, r.uid, r.group, r.groups, r.home, r.shell, r.comment, r.append, r.state]

get_url:
  plain: true
  arguments:
  - url: [http://127.0.0.1:8099/a, http://127.0.0.1:8099/b/, 'http://127.0.0.1:8099/a%20b?c=d&e=é', http://127.0.0.1:8099/404, http://127.0.0.1:8099/moved, http://127.0.0.1:8098/, 'file:///srv/gen/NN/file', http://me:secret@127.0.0.1:8099/a, http://localhost:8099, 'http://127.0.0.1:8099/x y', 'ftp://127.0.0.1:8098/a', nonsense]
  - dest: [HERE/new, HERE/new, HERE/file, HERE/link, HERE/dir, HERE/dir/, HERE/none/new, HERE/none/, "HERE/-odd é'\"$x"]
  - checksum: [~, ~, ~, 'sha1:86f7e437faa5a7fce15d1ddcb9eaeaea377667b8', 'sha256:CA978112CA1BBDCAFAC231B39A23DC4DA786EFF8147C4E72B9807785AFEE48BB', 'md5:0', 'a b', 'nonesuch:0']
  - force: [~, ~, true, false]
  - mode: [~, ~, ~, '0600', "RAW 0640", u=rw]
  - owner: [~, ~, ~, daemon]
  - backup: [~, ~, ~, true]
  - headers: [~, ~, ~, {X-Test: a b}, "a:b,c:d"]
  - [{}, {}, {}, {url_username: me, url_password: secret}, {timeout: 2}, {validate_certs: false}]
  result: [r.changed, r.dest, r.status_code, r.checksum_src, r.mode]

uri:
  plain: true
  arguments:
  - url: [http://127.0.0.1:8099/a, http://127.0.0.1:8099/json, http://127.0.0.1:8099/json, http://127.0.0.1:8099/404, http://127.0.0.1:8099/moved, http://127.0.0.1:8098/, 'http://127.0.0.1:8099/json?a=b c', 'http://u:p%40@127.0.0.1:8099/json']
  - method: [~, ~, ~, GET, POST, PUT, post, DELETE, HEAD, PATCH]
  - [{}, {}, {body: a=b}, {body: {a: 1, b: [true, null, é]}, body_format: json}, {body: '{"a":  1}', body_format: json}, {body: {a: 'x y&z', b: é}, body_format: form-urlencoded}, {body: [[a, 1], [a, 2]], body_format: form-urlencoded}, {body: "é\n", body_format: raw}, {body: a b, body_format: json}]
  - status_code: [~, ~, ~, 200, [200, 404], '200,404', 404, [302]]
  - return_content: [~, true, true]
  - headers: [~, ~, ~, {X-Test: "a 'b'"}, {Content-Type: text/x}, {X-Test: 5}]
  - follow_redirects: [~, ~, ~, none, all, safe, urllib2, 'no']
  - [{}, {}, {}, {url_username: a, url_password: "é:", force_basic_auth: true}, {timeout: 2}]
  result: [r.changed, r.failed, r.status, r.content, r.json, r.url, r.redirected, r.content_type, r.path]
  always: .

include_vars:
  arguments:
  - [{free: vars/a.yml}, {free: a.yml}, {file: a.yml}, {file: b.json}, {file: none.yml}, {dir: vars/many}, {dir: vars/many, files_matching: 'x'}, {dir: vars/many, ignore_files: [x.yml]}, {dir: vars/many, extensions: [json], ignore_unknown_extensions: true}, {dir: vars/many, depth: 1}, {file: text.txt}, {file: empty.yml}, {dir: none}]
  - name: [~, ~, incNN, 'inc NN']
  result: [r.changed, r.failed, incNN, r.ansible_facts]

git:
  plain: true
  prepare: ['', '', cp -a /srv/git/w0 co, cp -a /srv/git/w1 co, cp -a /srv/git/w2 co, cp -a /srv/git/w3 co, cp -a /srv/git/w4 co, mkdir co, mkdir co; echo a >co/x]
  arguments:
  - repo: [/srv/git/a, 'file:///srv/git/a', /srv/git/none]
  - dest: [HERE/co, HERE/co, HERE/co, HERE/co, "HERE/co é'x", HERE/none/co]
  - version: [~, ~, main, v1, dev, HEAD, nonesuch, origin/dev, refs/heads/dev]
  - force: [~, ~, true]
  - [{}, {}, {}, {depth: 1}, {update: false}, {clone: false}, {single_branch: true}, {recursive: false}]
  result: [r.changed, r.before, r.after]

replace:
  diffs: true
  arguments:
  - path: [HERE/lines, HERE/lines, HERE/file, HERE/crlf, HERE/latin, HERE/empty, HERE/none, HERE/link, HERE/dir, "HERE/-odd é'\"$x"]
  - [{regexp: a, replace: "é'\"$1"}, {regexp: '^(a)=(\d)$', replace: '\2=\1'}, {regexp: '(?s)a.*b'}, {regexp: '\n{2,}', replace: "\n"}, {regexp: '^', replace: '#'}, {regexp: '$', replace: ';'}, {regexp: '(?i)END\Z', replace: x}, {regexp: '\r', replace: ''}, {regexp: '(?P<x>b)\s*=', replace: '\g<x>:'}, {regexp: '(?<=a)=', replace: '\n'}, {regexp: none}, {regexp: 'a|b', replace: "\\\\"}, {regexp: '[^\x00-\x7f]+', replace: e}, {regexp: '(', replace: x}, {regexp: 'x*', replace: '-'}, {regexp: '(x)?y', replace: '[\1]'}, {regexp: '\bb\b', replace: '\t'}]
  - after: [~, ~, ~, '\[s\]', 'a=1', none]
  - before: [~, ~, ~, end, '\n\n', none]
  - backup: [~, ~, ~, true]
  - mode: [~, ~, ~, ~, '0600']
  - validate: [~, ~, ~, ~, ~, grep -q a %s]
  result: [r.changed]

cron:
  diffs: true
  plain: true
  prepare: ['', '', "(crontab -l; echo '# note'; echo '#Ansible: job NN'; echo '5 * * * * /bin/true') 2>/dev/null | crontab -", "(crontab -l; echo '7 7 * * * /bin/own NN') 2>/dev/null | crontab -", "printf '#Ansible: job NN\\n@daily root /bin/true\\nMAILTO=x\\n' >/etc/cron.d/genNN"]
  arguments:
  - name: [job NN, job NN, "é'\"$x NN", ' NN ']
  - [{job: /bin/true}, {job: /bin/true}, {job: "/bin/a 'b' \"c\" $x \\% é"}, {job: '/bin/a >/dev/null 2>&1 # x'}, {job: '  /bin/a  '}, {state: absent}, {state: absent}, {env: true, job: a b}, {env: true, job: "'é'"}, {}, {job: ''}]
  - minute: [~, ~, "RAW 5", '5', '*/10', '0,30', "RAW 00"]
  - hour: [~, ~, 3, 1-5, '*']
  - day: [~, ~, ~, 1, '*/2']
  - month: [~, ~, ~, 12, jan]
  - weekday: [~, ~, ~, 0, mon-fri, '7']
  - special_time: [~, ~, ~, ~, ~, daily, reboot]
  - [{}, {}, {}, {user: daemon}, {user: root, cron_file: genNN}, {cron_file: /etc/cron.d/genNN, user: daemon}, {cron_file: genNN}, {user: nonesuch}]
  - disabled: [~, ~, ~, true]
  result: [r.changed]

pip:
  plain: true
  before: |
    printf '[global]\nno-index = true\nfind-links = /srv/wheels\n' >/etc/pip.conf
    wheels() { # NUMBER, with two versions
      for version in 1.0 2.0; do
        mkdir "genpip$1-$version.dist-info"
        printf 'Metadata-Version: 2.1\nName: genpip%s\nVersion: %s\n' "$1" $version >"genpip$1-$version.dist-info/METADATA"
        printf 'Wheel-Version: 1.0\nGenerator: gen\nRoot-Is-Purelib: true\nTag: py3-none-any\n' >"genpip$1-$version.dist-info/WHEEL"
        echo "genpip$1-$version.dist-info/RECORD,," >"genpip$1-$version.dist-info/RECORD"
        touch -d 2020-01-01 "genpip$1-$version.dist-info"/*
        zip -qX "/srv/wheels/genpip$1-$version-py3-none-any.whl" "genpip$1-$version.dist-info"/*
        rm -r "genpip$1-$version.dist-info"
      done
    }
  prepare: [wheels NN, wheels NN; /srv/venv/bin/pip install -q genpipNN==1.0, wheels NN; /srv/venv/bin/pip install -q genpipNN, wheels NN; printf 'genpipNN==1.0\n' >requirements.txt]
  arguments:
  - [{name: genpipNN}, {name: genpipNN==1.0}, {name: 'genpipNN>=1.0,<2'}, {name: [genpipNN]}, {name: 'genpipNN, genpipNN'}, {name: genpipnone}, {name: GenPipNN}, {name: genpipNN, version: '1.0'}, {name: genpipNN, version: "RAW 2.0"}, {requirements: HERE/requirements.txt}, {name: 'genpipNN~=1.0'}]
  - state: [~, ~, present, latest, absent, absent, forcereinstall]
  - virtualenv: [/srv/venv]
  - virtualenv_command: [~, ~, ~, /usr/bin/python3 -m venv]
  result: [r.changed]
  always: forcereinstall

group:
  plain: true
  prepare: ['', '', groupadd ggNN, groupadd -g 40NN ggNN, groupadd -r ggNN, groupadd ggNN; usermod -aG ggNN daemon, useradd -U guNN]
  arguments:
  - name: [ggNN, ggNN, ggNN, ggNN, guNN, GG_NN.a, ggNN-, 'gg NN']
  - state: [~, present, present, absent, absent]
  - gid: [~, ~, "RAW 40NN", '40NN', 4, -1]
  - system: [~, ~, ~, true]
  - non_unique: [~, ~, ~, ~, true]
  result: [r.changed, r.name, r.gid, r.state]

add_host:
  arguments:
  - name: [hNN, hNN, 'hNN:22', 192.0.2.NN, 'hNN.example']
  - [{}, {groups: gNN}, {groups: [gNN, g2]}, {groups: 'gNN,g2'}, {group: gNN}, {groupname: 'gNN'}]
  - [{}, {v: 1}, {ansible_host: 127.0.0.1}, {v: {a: b}}]
  result: [groups.gNN, "hostvars['hNN'].v", "hostvars['hNN'].ansible_host"]
  always: .

find:
  arguments:
  - [{paths: HERE}, {paths: HERE/dir}, {path: HERE/dir/}, {paths: [HERE/dir, HERE]}, {paths: HERE/none}, {paths: HERE/file}, {paths: HERE/dirlink}]
  - [{}, {}, {patterns: '*e*'}, {patterns: ['f*', '-*']}, {patterns: 'f*,l*'}, {patterns: '^[a-f]', use_regex: true}, {patterns: "-odd é'\"$x"}, {patterns: '*[!e]'}, {patterns: '(', use_regex: true}]
  - excludes: [~, ~, ~, 'l*', [file, 'd*']]
  - file_type: [~, ~, any, directory, link, file]
  - recurse: [~, true]
  - hidden: [~, ~, true]
  - depth: [~, ~, ~, 1, 2]
  - size: [~, ~, ~, 5, -10, 1k, '-1m']
  - age: [~, ~, ~, 1w, -1d, '0']
  - contains: [~, ~, ~, a=1, '.*b', '^e']
  - get_checksum: [~, ~, true]
  result: [r.changed, r.matched, r.files | map(attribute='path') | sort, r.files | map(attribute='mode') | sort, r.files | map(attribute='size') | sort]

pause:
  arguments:
  - [{seconds: 0}, {seconds: 1}, {minutes: 0}, {seconds: '1'}, {seconds: -1}, {seconds: 1, prompt: "é"}, {seconds: 1, echo: false}, {seconds: x}]
  - when: [~, ~, false]
  result: [r.changed, r.failed]

slurp:
  arguments:
  - [{src: HERE/file}, {src: HERE/latin}, {src: HERE/empty}, {src: HERE/link}, {path: HERE/crlf}, {src: "HERE/-odd é'\"$x"}, {src: HERE/none}, {src: HERE/dir}, {src: HERE/dangling}, {src: HERE/file/x}, {src: HERE/dir/sub/-x}]
  result: [r.changed, r.content, r.encoding, r.source]

apt_repository:
  diffs: true
  plain: true
  before: &sources |
    rm -rf /etc/apt/sources.list.d; mkdir /etc/apt/sources.list.d
  prepare: ['', '', "echo 'deb http://127.0.0.1:8099/NN stable main' >/etc/apt/sources.list.d/oldNN.list", "echo '# deb http://127.0.0.1:8099/NN stable main # x' >/etc/apt/sources.list.d/oldNN.list"]
  arguments:
  - repo: ['deb http://127.0.0.1:8099/NN stable main', 'deb http://127.0.0.1:8099/NN stable main', 'deb [arch=amd64 trusted=yes] http://127.0.0.1:8099/NN ./', '  deb   http://127.0.0.1:8099/NN/  stable main  contrib ', 'deb-src http://me:secret@127.0.0.1:8099/a_b-c/NN x main', nonsense, 'deb http://127.0.0.1:8099/NN stable main # note']
  - filename: [~, ~, genNN, gen.NN.list, 'gen NN']
  - mode: [~, ~, '0600', "RAW 0640"]
  - state: [~, present, absent]
  - update_cache: [false]
  result: [r.changed]

fetch:
  arguments:
  - src: [HERE/file, HERE/latin, HERE/link, HERE/empty, "HERE/-odd é'\"$x", HERE/none, HERE/dir, HERE/dangling]
  - dest: [HERE/out, HERE/out/, HERE/dir, HERE/dir/, HERE/lines, "HERE/é 'x/"]
  - flat: [~, ~, true, true]
  - fail_on_missing: [~, ~, ~, false]
  - validate_checksum: [~, ~, ~, false]
  result: [r.changed, r.failed, r.dest, r.checksum]

mount:
  plain: true
  prepare: ['', '', "printf 'tmpfs /srv/gen/NN/dir tmpfs defaults 0 0\\n' >>/etc/fstab", mount -t tmpfs x dir, "printf '# /srv/gen/NN/dir\\nx\\t/srv/gen/NN/dir\\txfs\\tro\\t1\\t2\\n' >>/etc/fstab"]
  arguments:
  - path: [HERE/dir, HERE/dir, HERE/new, "HERE/é 'x", HERE/dir/]
  - [{src: tmpfs, fstype: tmpfs}, {src: tmpfs, fstype: tmpfs, opts: 'size=1m,ro'}, {src: HERE/dir/sub, fstype: none, opts: bind}, {src: 'LABEL=a b', fstype: ext4}, {src: "UUID=0-0", fstype: xfs, passno: 2, dump: '1'}]
  - state: [present, present, mounted, mounted, absent, unmounted, remounted, absent_from_fstab]
  - opts: [~, ~, noexec]
  - boot: [~, ~, ~, false]
  - backup: [~, ~, ~, ~, true]
  - fstab: [~, ~, ~, HERE/fstab]
  result: [r.changed, r.name, r.opts, r.fstab]
  always: remounted

sysctl:
  plain: true
  prepare: ['', '', "printf '# a\\nnet.ipv4.ip_forward = 1\\nnet.ipv4.ip_forward=0\\n' >sysctl", "printf 'net/ipv4/ip_forward=1\\n;x\\n\\nb\\n' >sysctl"]
  arguments:
  - name: [net.ipv4.ip_forward, net.ipv4.ip_forward, net/ipv4/ip_forward, net.ipv4.ip_local_port_range, none.such, '']
  - value: [0, '1', true, 'yes', "1024\t65000", ' 5 ', "1024 65000", ~]
  - sysctl_file: [HERE/sysctl, HERE/sysctl, HERE/new]
  - state: [~, present, absent]
  - reload: [false]
  - ignoreerrors: [~, ~, true]
  result: [r.changed]

unarchive:
  prepare: ['', '', '', tar -xf /srv/archives/a.tar -C dir, tar -xf /srv/archives/a.tar -C dir; echo x >dir/tree/x]
  arguments:
  - [{src: tree.tgz}, {src: tree.tgz}, {src: /srv/archives/a.tar, remote_src: true}, {src: /srv/archives/a.zip, remote_src: true}, {src: /srv/archives/a.tar.xz, remote_src: true}, {src: HERE/file, remote_src: true}, {src: none.tgz}, {src: plain}]
  - dest: [HERE/dir, HERE/dir/, HERE/none, HERE/file, HERE/dirlink, "HERE/dir/sub"]
  - [{}, {}, {}, {creates: HERE/file}, {creates: HERE/none}, {list_files: true}, {exclude: [tree/x]}, {include: [tree/x]}, {extra_opts: [--strip-components=1]}]
  - mode: [~, ~, ~, '0700', 'u=rwX']
  - owner: [~, ~, ~, daemon]
  - group: [~, ~, ~, adm]
  result: [r.changed, r.dest, r.handler, r.files | sort if r.files is defined else '-']

blockinfile:
  diffs: true
  prepare: ['', '', "printf '# BEGIN ANSIBLE MANAGED BLOCK\\nold\\n# END ANSIBLE MANAGED BLOCK\\n' >>lines", "printf '# BEGIN ANSIBLE MANAGED BLOCK\\na\\n' >>lines", "printf '\\n# BEGIN ANSIBLE MANAGED BLOCK\\na\\nb\\n# END ANSIBLE MANAGED BLOCK' >>lines"]
  arguments:
  - path: [HERE/lines, HERE/lines, HERE/lines, HERE/file, HERE/crlf, HERE/latin, HERE/empty, HERE/none, HERE/link, "HERE/-odd é'\"$x", HERE/dir]
  - [{block: a}, {block: "a\nb\n"}, {block: "é '\"$x\\1\n"}, {block: ''}, {}, {content: a}, {block: "\n a \n\n"}, {block: "a\r\nb"}, {block: a, state: absent}, {state: absent}, {block: "# BEGIN ANSIBLE MANAGED BLOCK"}]
  - marker: [~, ~, ~, '<!-- {mark} x -->', '{mark}', 'none', '# {mark} (a|b)*']
  - [{}, {}, {}, {marker_begin: B, marker_end: E}]
  - [{}, {}, {}, {insertafter: '^a'}, {insertafter: EOF}, {insertbefore: BOF}, {insertbefore: '^end'}, {insertbefore: none}, {insertafter: '\[s\]'}]
  - create: [~, ~, true]
  - mode: [~, ~, ~, '0600']
  - backup: [~, ~, ~, ~, true]
  - validate: [~, ~, ~, ~, ~, grep -q a %s]
  result: [r.changed]

set_stats:
  arguments:
  - data: [{a: 1}, {a: "{{ 1 + 1 }}", b: [x]}, {}, {'a b': é}, {'1a': x}]
  - per_host: [~, true]
  - aggregate: [~, ~, false]
  result: [r.changed, r.failed, r.ansible_stats.data, r.ansible_stats.per_host, r.ansible_stats.aggregate]

ini_file:
  diffs: true
  prepare: ['', '', "printf 'top = 1\\n[a]\\nx = 1\\n;y = 2\\nx = 3\\n\\n[ b c ]\\n z=é\\n[é]\\n' >ini", "printf '[a]\\r\\nx=1\\r\\n' >ini", "printf '[a]\\n#x = 1\\ny\\n[a]\\nx = 2' >ini"]
  arguments:
  - path: [HERE/ini, HERE/ini, HERE/ini, HERE/none, HERE/lines, HERE/latin, HERE/link, HERE/empty]
  - section: [a, a, a, b c, s, é, new, ~, '']
  - [{option: x, value: 1}, {option: x, value: "é'\"$ ;#"}, {option: x, value: ' a '}, {option: y, value: 'RAW yes'}, {option: x, state: absent}, {state: absent}, {option: x, values: [1, 2]}, {option: x, values: [], allow_no_value: true}, {option: y, allow_no_value: true}, {option: new key, value: ''}, {option: 'a.b*', value: 5}, {option: x}, {option: x, value: 3, state: absent}, {option: X, value: 1}]
  - no_extra_spaces: [~, ~, true]
  - exclusive: [~, ~, ~, false]
  - create: [~, ~, ~, false]
  - backup: [~, ~, ~, ~, true]
  - mode: [~, ~, ~, '0600']
  result: [r.changed]

package_facts:
  arguments:
  - manager: [~, auto, [apt], [auto], apt, [rpm], [apt, rpm], nonesuch]
  - strategy: [~, first, all]
  result: [r.changed, r.failed, 'ansible_facts.packages.bash', 'ansible_facts.packages.git[0].version']

iptables:
  plain: true
  before: iptables-nft -N GEN
  arguments:
  - chain: [GEN]
  - action: [~, ~, insert, append]
  - comment: ["cNN", "é 'x' NN", 'a "b" NN']
  - protocol: [tcp, udp, tcp, 6]
  - destination_port: [~, 80, '1000:2000', ssh]
  - [{}, {}, {source: 10.1.2.3/8}, {source: '!192.0.2.1'}, {destination: 192.0.2.0/24}, {in_interface: lo}, {out_interface: 'eth+'}, {src_range: 192.0.2.1-192.0.2.9}, {syn: negate}, {source_port: '99'}, {destination_ports: ['80', '443', '8000:8010']}]
  - [{}, {}, {ctstate: [NEW, ESTABLISHED]}, {limit: 5/minute, limit_burst: 9}, {uid_owner: daemon}, {match: [tcp]}, {tcp_flags: {flags: 'ALL', flags_set: 'ACK,RST'}}]
  - [{jump: ACCEPT}, {jump: DROP}, {jump: LOG, log_prefix: 'a b', log_level: info}, {jump: REJECT, reject_with: tcp-reset}, {reject_with: icmp-port-unreachable}, {jump: RETURN, rule_num: '1'}, {}]
  - state: [~, present, absent]
  result: [r.changed]

authorized_key:
  diffs: true
  plain: true
  prepare: ['', "printf '# note\\n\\nno-pty ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQ== x\\nssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgg== y z\\n' >keys", "echo 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFh a b' >keys"]
  arguments:
  - user: [root, root, root, nonesuch]
  - path: [HERE/keys, HERE/keys, HERE/new, HERE/none/keys]
  - key: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFh a b, ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQ== "é", "# a\nssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQ==\n\nssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgg== y", nonsense, 'command="echo \"a b\"",no-pty ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQ== x', 'file:///none']
  - state: [~, present, absent]
  - manage_dir: [false]
  - exclusive: [~, ~, ~, true]
  - key_options: [~, ~, ~, 'from="192.0.2.1",no-pty', '']
  - comment: [~, ~, ~, é x]
  result: [r.changed]

raw:
  plain: true
  arguments:
  - free: [echo a  b, "echo 'a' \"$HOME\"", exit 3, "cat HERE/crlf", "echo é; echo b >&2", cat HERE/latin, "printf 'a\\n\\n'", "cd HERE && ls", "false", "echo a=b creates=x", "echo $((1+1)) | cat", nonesuch]
  - args: [~, ~, ~, {executable: /bin/bash}]
  result: [r.changed, r.rc, r.stdout, r.stderr, r.stdout_lines]
  always: .

group_by:
  arguments:
  - key: [gNN, 'g NN-x', "g{{ inventory_hostname }}NN", 'NN', éNN, g.NN, "{{ none_such }}"]
  - parents: [~, ~, pNN, [pNN, qNN]]
  result: [groups.gNN, groups.pNN, "groups['g-NN-x']", "groups['éNN']", "groups['NN']", "groups['g.NN']", groups.gtesthostNN]
  always: .

script:
  plain: true
  arguments:
  - free: [script a 'b  c', script, script 3, "script é \"x y\"", none.sh, "'odd é$x'", ./script a, files/script]
  - args: [~, ~, {chdir: HERE}, {creates: HERE/file}, {creates: HERE/none}, {removes: HERE/none}, {executable: /bin/bash}, {chdir: HERE/none}]
  result: [r.changed, r.rc, r.stdout, r.stdout_lines, r.failed, r.skipped]
  always: .

synchronize:
  arguments:
  - [{src: tree}, {src: tree/}, {src: plain}, {src: files/tree}, {src: none}, {src: "odd é'$x"}]
  - dest: [HERE/dir, HERE/dir/, HERE/new, HERE/new/, HERE/file]
  - delete: [~, ~, true]
  - [{}, {}, {}, {archive: false, recursive: true}, {checksum: true}, {rsync_opts: ['--exclude=x']}, {perms: false}, {links: false}]
  result: [r.changed]

getent:
  arguments:
  - database: [passwd, passwd, group, services, hosts, protocols, nonesuch, shadow]
  - key: [~, root, ssh, localhost, '0', none such, tcp]
  - fail_key: [~, ~, false]
  - split: [~, ~, ~, ':', ' ']
  - service: [~, ~, ~, files]
  result: [r.changed, r.failed, ansible_facts.getent_passwd.root, r.ansible_facts.getent_group.adm, r.ansible_facts.getent_services.ssh, r.ansible_facts.getent_passwd, r.ansible_facts.getent_protocols.tcp, r.ansible_facts.getent_shadow.root]

alternatives:
  plain: true
  prepare: ['', '', update-alternatives --quiet --install /srv/gen/NN/bin genNN /srv/gen/NN/file 10, update-alternatives --quiet --install /srv/gen/NN/bin genNN /srv/gen/NN/file 10; update-alternatives --quiet --install /srv/gen/NN/bin genNN /srv/gen/NN/run 20; update-alternatives --quiet --set genNN /srv/gen/NN/file]
  arguments:
  - name: [genNN]
  - path: [HERE/run, HERE/run, HERE/file, HERE/none, "HERE/-odd é'\"$x"]
  - link: [HERE/bin, HERE/bin, ~, HERE/other]
  - priority: [~, ~, 10, '70', -5]
  - state: [~, ~, present, selected, auto, absent]
  - subcommands: [~, ~, ~, ~, [{name: gensubNN, path: HERE/lines, link: HERE/sublink}]]
  result: [r.changed]

tempfile:
  arguments:
  - path: [HERE, HERE/dir, HERE/none, HERE/file]
  - state: [~, file, directory]
  - prefix: [random-]
  - suffix: [~, ~, .x, "é 'x"]
  result: [r.changed, r.state, r.failed]
  always: .

known_hosts:
  diffs: true
  prepare: ['', "printf 'nodeNN ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgg==\\n# note\\nother ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgg==\\n' >hosts", "printf 'nodeNN,192.0.2.1 ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFh\\n' >hosts", "printf 'nodeNN ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFh\\n' >hosts"]
  arguments:
  - name: [nodeNN, nodeNN, '[nodeNN]:2222', '192.0.2.1', NODENN]
  - path: [HERE/hosts, HERE/hosts, HERE/new, HERE/none/hosts]
  - key: [~, nodeNN ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFh, 'nodeNN ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIEFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFhQWFBYUFh me é', '[nodeNN]:2222 ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAAAgQ==', nonsense]
  - state: [~, present, absent, absent]
  result: [r.changed]

archive:
  prepare: [rm fifo]
  arguments:
  - path: [HERE/file, HERE/dir, HERE/dir/, [HERE/file, HERE/dir], 'HERE/*e*', HERE/none, HERE/empty]
  - dest: [HERE/out.tgz, HERE/out, HERE/none/out, ~]
  - format: [~, gz, zip, tar, bz2, xz]
  - exclude_path: [~, ~, ~, [HERE/dir/sub]]
  - remove: [~, ~, ~, true]
  - force_archive: [~, ~, ~, true]
  result: [r.changed, r.failed, r.state, r.archived | sort if r.archived is defined else '-', r.missing]

htpasswd:
  prepare: ['', '', "printf 'a:$apr1$saltsalt$pyWVQ4jY/rOcw0XSVYOIN0\\n# x\\nb:x\\n' >users", "printf 'b:x' >users"]
  arguments:
  - path: [HERE/users, HERE/users, HERE/new, HERE/none/users]
  - name: [a, b, é x]
  - [{password: secret}, {password: secret}, {state: absent}, {state: absent, password: x}, {}]
  - [{}, {}, {crypt_scheme: plaintext}, {crypt_scheme: sha256_crypt}, {crypt_scheme: nonesuch}]
  - create: [~, ~, ~, false]
  - mode: [~, ~, '0640']
  result: [r.changed, r.failed]

pam_limits:
  diffs: true
  plain: true
  prepare: ['', "printf '# limits\\nroot soft nofile 15 # a\\n@adm\\t-  nproc unlimited\\n' >limits", "printf '* hard nofile 5\\n* soft nofile 5\\n# End of file' >limits"]
  arguments:
  - domain: ['*', root, '@adm', '%x', é]
  - limit_type: [soft, hard, '-']
  - limit_item: [nofile, nofile, nproc, nonesuch]
  - value: [10, '5', unlimited, infinity, '-1', a]
  - [{}, {}, {use_max: true}, {use_min: true}, {comment: "é # b"}, {backup: true}]
  - dest: [HERE/limits, HERE/limits, HERE/new]
  result: [r.changed, r.msg]

assemble:
  diffs: true
  prepare: [mkdir parts; printf a >parts/2; printf 'b\n' >parts/10; printf 'c\303' >parts/x.conf; echo d >parts/.hidden; mkdir parts/sub]
  arguments:
  - [{src: HERE/parts}, {src: HERE/parts}, {src: HERE/parts/}, {src: HERE/none}, {src: HERE/file}, {src: tree, remote_src: false}]
  - dest: [HERE/new, HERE/file, HERE/link, HERE/dir]
  - delimiter: [~, ~, '---', 'a\nb', "é"]
  - regexp: [~, ~, ~, '^\d+$', '(']
  - ignore_hidden: [~, ~, true]
  - mode: [~, ~, '0600']
  - backup: [~, ~, ~, true]
  - validate: [~, ~, ~, ~, grep -q a %s]
  result: [r.changed, r.checksum]

git_config:
  prepare: ['', "printf '[user]\\n\\tname = a b\\n[core]\\n\\teditor=vi\\n' >config", "printf '[user]\\n\\tname = a\\n\\tname = b\\n' >config"]
  arguments:
  - name: [user.name, user.name, core.editor, 'remote.é x.fetch', nodot]
  - [{value: a b}, {value: "é'\"$x;#"}, {value: "RAW true"}, {value: ''}, {state: absent}, {state: absent}, {}]
  - [{scope: file, file: HERE/config}]
  - add_mode: [~, ~, ~, add]
  result: [r.changed, r.config_value]

debconf:
  plain: true
  prepare: ['', '', "echo 'genNN genNN/a string old' | debconf-set-selections"]
  arguments:
  - name: [genNN]
  - [{question: genNN/a, vtype: string, value: a b}, {question: genNN/a, vtype: string, value: old}, {question: genNN/a, vtype: boolean, value: "RAW true"}, {question: genNN/a, vtype: boolean, value: 'True'}, {question: genNN/b, vtype: password, value: "é'\"$x"}, {question: genNN/b, vtype: select, value: ''}, {question: genNN/b, vtype: seen, value: 'true'}, {}, {question: genNN/a}, {setting: genNN/a, vtype: multiselect, answer: 'a, b'}, {question: genNN/a, vtype: note, value: "a\nb"}]
  - unseen: [~, ~, ~, true]
  result: [r.changed]

dpkg_selections:
  plain: true
  before: *repository
  prepare: [apt-get install -qq --no-install-recommends genNN=1.0 >/dev/null, apt-get install -qq --no-install-recommends genNN=1.0 >/dev/null; apt-mark hold genNN >/dev/null]
  arguments:
  - name: [genNN]
  - selection: [hold, install, purge, deinstall]
  result: [r.changed, r.before, r.after]

package:
  plain: true
  before: *repository
  prepare: ['', apt-get install -qq --no-install-recommends genNN=1.0 >/dev/null]
  arguments:
  - name: [genNN, genNN, [genNN, genlibNN], nonesuchNN, 'genNN,genlibNN', genNN=1.0]
  - state: [present, present, absent, latest]
  - use: [~, ~, apt, auto]
  result: [r.changed]

timezone:
  plain: true
  shared: true
  arguments:
  - name: [Europe/Berlin, UTC, Etc/UTC, None/NN, 'America/Argentina/Buenos_Aires']
  - hwclock: [~]
  result: [r.changed]

xml:
  prepare: ["printf '<?xml version=\"1.0\" encoding=\"UTF-8\"?>\\n<a x=\"1\">\\n  <b>é</b>\\n  <b/>\\n</a>\\n' >doc"]
  arguments:
  - path: [HERE/doc, HERE/doc, HERE/doc, HERE/none, HERE/file]
  - [{xpath: /a/b, value: x}, {xpath: '/a/b[1]', value: é}, {xpath: /a, attribute: x, value: 2}, {xpath: /a/c/d, value: new}, {xpath: /a/b, state: absent}, {xpath: /a, count: true}, {xpath: /a/b, content: text}, {xpath: /a, add_children: [c, {d: e}]}, {xpath: /a/@x, state: absent}, {xpath: /a, attribute: y, value: '<&">'}, {xpath: '/a[', state: absent}]
  - pretty_print: [~, ~, true]
  result: [r.changed, r.count, r.matches]
  always: add_children

acl:
  arguments:
  - path: [HERE/file, HERE/dir, HERE/none, HERE/link]
  - [{etype: user, entity: daemon, permissions: rwX}, {etype: group, entity: adm, permissions: r}, {entry: 'user:daemon:rx'}, {etype: other, permissions: r}, {etype: user, entity: none, permissions: r}, {etype: mask, permissions: rx}]
  - state: [present, present, absent, query]
  - recursive: [~, ~, ~, true]
  - default: [~, ~, ~, true]
  result: [r.changed]

capabilities:
  plain: true
  arguments:
  - path: [HERE/file, HERE/run, HERE/none]
  - capability: [cap_net_raw+ep, cap_net_raw=ep, 'cap_net_admin,cap_net_raw+eip', cap_chown+i, CAP_CHOWN+ep, nonsense]
  - state: [~, present, absent]
  result: [r.changed]
