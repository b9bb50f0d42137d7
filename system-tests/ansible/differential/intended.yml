# The intended differences from Ansible. An entry that the usual seed does not use fails the suite.
#
# task    arguments that the task has in modules.yml; a list has alternatives, and null stands for an omitted one
# only    unchanged (Ansible content) or converted (plumb's own language), if the other one is as Ansible
# KIND    Ansible's value and plumb's, or several such pairs. The suite prints a new difference in this form.
#         A * stands for any text, which must be the same in both values. Nothing excuses a check that writes.
#
# The kinds are status, an expression of the result, "file PATH", state (accounts, packages and the like), diff, and "other files".
# For check and "second apply", the first value is the status that plumb's first apply calls for.

file:
- {task: {attributes: RAW -A}, status: [changed, ok], reason: removing an attribute that a file lacks is no change}
- {task: {state: link, owner: RAW 2}, only: converted, file HERE/dir: [d* bin root, d* root root], file HERE/file: [l* root root dir, l* bin root dir], reason: a link has its own owner}
command:
- {task: {free: cat -- HERE/latin}, status: ['failed: *invalid UTF8*', changed], reason: output that is not UTF-8 contains U+FFFD}
- {task: {cmd: ''}, status: [ok, 'failed: *must have a program to run.'], reason: an empty command is an error even if creates exists}
set_fact:
- {task: {factNN: RAW ~}, only: converted, '*factNN': ['null', '"-"'], reason: a converted default applies to null}
template:
- {task: {dest: [HERE/dir, HERE/dir/]}, only: converted, r.dest: ['"*.j2"', '"*"'], file HERE/dir/*.j2: [-rw*, none], file HERE/dir/*: [none, -rw*], reason: the name in a directory has no extension of templates}
copy:
- {task: {src: HERE/dir, dest: HERE/dir}, status: [changed, 'failed: Directory contains its copy*'], reason: a directory is not copied into itself}
- {task: {remote_src: true, mode: null, dest: [HERE/dangling, HERE/file]}, r.mode: ['"0755"', '"0644"', '"0644"', '"0640"'], file HERE/*: [-rwxr-xr-x *, -rw-r--r-- *, -rw-r--r-- *, -rw-r----- *], reason: what is replaced does not get the source's mode}
- {task: {src: tree/}, r.dest: ['"*/"', '"*"'], reason: paths have no slash at the end}
- {task: {src: tree/, owner: daemon}, only: converted, file HERE/dir/sub: [d* root root, d* daemon root], reason: directories of the tree that exist get the owner too}
- {task: {src: plain, dest: HERE/none/}, only: converted, file HERE/none: [d* root adm, d* root root], reason: a new directory at dest has the default permissions}
- {task: {mode: preserve, src: null}, status: [changed, 'failed: *needs "src"*'], reason: a content has no mode to preserve}
- {task: {src: null, dest: HERE/dirlink}, r.dest: ['"HERE/dirlink/.*"', '"HERE/dirlink"'], file HERE/dir/.*: ["-rw------- daemon root b''", none], file HERE/dirlink: [lrwxrwxrwx root root dir, "-rw------- daemon root b''"], reason: a content replaces the link; Ansible writes a file with a random name}
- {task: {src: tree/, dest: HERE/dangling}, file HERE/none*: [none, drwxr-xr-x root root], reason: a tree's directories exist before one of its files is rejected}
fail:
- {task: {when: "'' | length"}, status: ['failed: *Conditionals must have a boolean result.', skipped], reason: a condition need not be a boolean}
lineinfile:
- {task: {path: HERE/latin}, status: &latin ["failed: *codec can't decode*", changed], file HERE/latin: ['-rw-r--r-- root root b''a=\xc3\nb=1\n''', '-rw------- root root b''a=5\nb=1\n'''], reason: a file need not be UTF-8}
- {task: {path: HERE/crlf}, file HERE/crlf: ['*a=1\nb=2\nc=1\n''', '*a=1\r\nb=2\r\nc=1\r\n'''], reason: the file keeps its line endings}
debug:
- {task: {loop: [[1, 2]]}, r.msg: ['"All items completed"', '"-"', '"All items skipped"', '"the condition false does not hold"'], reason: a loop has no message of its own}
stat:
- {task: {path: HERE/link, follow: true}, r.stat.mimetype: ['"inode/symlink"', '"text/plain"'], r.stat.charset: ['"binary"', '"us-ascii"'], reason: with follow the type is the target's}
- {task: {path: HERE/dir/}, r.stat.path: ['"*/"', '"*"'], reason: paths have no slash at the end}
apt:
- {task: {name: ''}, status: ['failed: No package matching*', ok], second apply: [ok, changed], reason: an empty name is an empty list; its autoremove then finds what a later task has left}
- {task: {name: 'genNN:all', state: absent}, 'second apply: state': ['automatic genlibNN | genlibNN 1.0 ii ', none], reason: that is the task}
- {task: {state: absent, default_release: bookworm}, status: ['failed: *invalid for APT::Default-Release*', ok], reason: a removal needs no release}
assert:
- {task: {success_msg: '{{ 1 }}'}, status: ["failed: argument 'success_msg' is of type int*", ok], reason: a message can be a number}
- {task: {quiet: true}, r.msg: ['"All assertions passed"', '"-"'], reason: a quiet assertion returns no message}
- {task: {that: "[] or 'a'"}, status: ['failed: *Conditionals must have a boolean result.', ok], reason: a condition need not be a boolean}
user:
- {task: {password: ''}, state: ['shadow *::DAY:*', 'shadow *:!:DAY:*'], reason: an empty password locks the user}
uri:
- {task: {method: [POST, post, PUT, DELETE]}, only: converted, status: [ok, changed], reason: a request that may change something counts as a change}
- {task: {body_format: form-urlencoded}, r.json: &space ['*a=x+y*', '*a=x%20y*'], r.content: *space, reason: a space has another encoding}
- {task: {body_format: json}, r.json: ['*\"a\": 1, \"b\": [true, null, \"\\u00e9\"*', '*\"a\":1,\"b\":[true,null,\"é\"*'], r.content: ['*": 1, *": [true, null, *\\\\u00e9*', '*":1,*":[true,null,*\\u00e9*'], reason: JSON has no spaces and escapes}
- {task: {url: 'http://u:p%40@127.0.0.1:8099/json'}, r.url: ['"http://*', '"http://u:p%40@*'], r.redirected: ['true', 'false'], reason: a URL with a password is as in the task}
include_vars:
- {task: {name: inc NN}, status: [ok, 'failed: *variable names of letters*'], reason: a variable has a name that expressions can use}
git:
- {task: {clone: false}, status: ['failed: *does not appear to be a git repository*', ok, changed, ok], reason: without a checkout there is nothing to do; Ansible asks the repository and reports a change that it does not make}
- {task: {repo: /srv/git/a}, status: [changed, ok], reason: "the URL of a local repository stays a path; Ansible adds file://"}
- {task: {version: [null, HEAD]}, only: converted, r.after: ['"710fa50ec76fabb5dab4d78c65ccf5b748fe305d"', '"79fd5d970c51b9a34f62f00f013852814e73bf78"'], state: ['HERE/co 710fa50ec76fabb5dab4d78c65ccf5b748fe305d HEAD -> dev, origin/dev', 'HERE/co 79fd5d970c51b9a34f62f00f013852814e73bf78 HEAD -> main*'], file HERE/co/file: ["*b'v1\\n'", "*b'last\\n'"], reason: HEAD is the remote's default branch}
- {task: {repo: [/srv/git/a, 'file:///srv/git/a']}, only: converted, r.before: ['null', '"-"'], reason: a converted default applies to null}
replace:
- {task: {path: HERE/crlf}, file HERE/crlf: ['*a=1\nb:2\n''', '*a=1\r\nb:2\r\n'''], reason: the file keeps its line endings}
- {task: {mode: '0600'}, status: [ok, changed], file HERE/*: [-rw-r--r-- *, -rw------- *, -rw-r----- *, -rw------- *], reason: the mode is set even if before or after match nothing}
- {task: {regexp: (}, status: [ok, 'failed: *Unclosed group*'], reason: an invalid expression is an error in any case}
add_host: &memory
- {task: {}, only: converted, status: [changed, ok], reason: it changes only the memory of plumb}
- {task: {}, only: unchanged, check: [changed, ok], reason: a check of hosts that are in sync must end with 0}
group_by: *memory
find:
- {task: {patterns: (}, status: [ok, 'failed: *Unclosed group.'], reason: an invalid regular expression is an error}
- {task: {paths: [HERE/none, HERE/file]}, status: [ok, 'failed: *but was "b}/*'], reason: "a comma in the directory's name separates paths, which must be absolute"}
pause:
- {task: {seconds: -1}, status: [ok, 'failed: *must be a time in seconds*'], reason: a time is not negative}
mount:
- {task: {path: HERE/dir/, state: absent}, r.name: ['"*/"', '"*"'], file HERE/fstab: ["-rw-r--r-- root root b''", none], reason: "paths have no slash at the end, and no empty fstab is created"}
sysctl:
- {task: {name: net.ipv4.ip_forward}, file HERE/sysctl: ['*net/ipv4/ip_forward=1\n;x\n\nb\nnet.ipv4.ip_forward=*\n''', '*net.ipv4.ip_forward=*\n;x\n\nb\n'''], reason: a name with slashes is the same}
- {task: {name: [none.such, net.ipv4.ip_local_port_range]}, file HERE/sysctl: ['*ip_forward=1\n*', '*ip_forward = 1\nnet.ipv4.ip_forward=0\n*'], reason: other lines stay as they are}
unarchive:
- {task: {src: [tree.tgz, /srv/archives/a.zip]}, r.handler: ['"*Archive"', '"-"'], reason: the result does not name a class of Ansible}
- {task: {creates: HERE/file}, only: converted, status: [skipped, ok], reason: "what creates names exists, so the task is in sync"}
blockinfile:
- {task: {path: HERE/latin}, status: ["failed: *codec can't decode*", changed, "failed: *codec can't decode*", ok], file HERE/latin: ['*\n''', '*\n# B (a|b)*\na\r\nb\n# E (a|b)*\n'''], reason: a file need not be UTF-8}
- {task: {path: HERE/file, state: absent}, status: [changed, ok], file HERE/file: ['*end\n''', "*end'"], reason: a missing line end stays missing if there is no block}
- {task: {path: HERE/link, mode: '0600'}, file HERE/file: [-rw-r----- *, -rw------- *], reason: the target of a link gets the mode}
set_stats:
- {task: {data: [{a b: é}, {1a: x}]}, status: ['failed: *Invalid variable name*', ok], reason: any text is a name}
ini_file:
- {task: {path: HERE/latin}, status: *latin, file HERE/latin: ['*\n''', '*\n[new]\nx=\xc3\xa9\''"$ ;#\n''', '-rw-r--r-- *\n''', '-rw------- *\na.b* = 5\n'''], reason: a file need not be UTF-8}
- {task: {path: HERE/ini}, file HERE/ini: ['*x = 2\n''', "*x = 2'", '*[a]\nx=1\ny\n''', '*[a]\r\nx=1\r\ny\r\n'''], reason: the file keeps its line endings}
- {task: {value: RAW yes}, only: converted, file HERE/ini: &boolean ['*True\n''', '*true\n'''], reason: a boolean is written as true}
- {task: {path: [HERE/empty, HERE/ini]}, only: converted, file HERE/*: ['*\n\n''', '*\n''', '* b''\n[*', "* b'[*"], reason: no empty line is added at the beginning or end}
package_facts:
- {task: {}, ansible_facts.packages.bash: ['*"category": "shells", "name": "bash", "origin": ""*', '*"name": "bash", "release": ""*'], reason: the result has what playbooks use}
- {task: {manager: [nonesuch, [rpm]]}, only: converted, status: ['failed: *package manager*', ok], reason: the host decides which manager answers}
authorized_key:
- {task: {user: nonesuch, state: absent}, status: ['failed: Failed to lookup user*', changed], file HERE/keys: ['-rw-r--r-- root root b''# note\n\nno-pty*', '-rw------- root root b''# note\n\n'''], reason: a key can be removed after its user}
- {task: {path: HERE/new}, file HERE/new: ['*gQ== \n*', '*gQ==\n*'], reason: a key without a comment ends without a space}
raw:
- {task: {}, r.std*: &end ['"*\n"', '"*"'], r.stdout: ['"*\r\n"', '"*"', '"a\n\n"', '"a"'], r.stdout_lines: ['["a", ""]', '["a"]'], reason: "the output has no line end at the end, as with shell"}
- {task: {free: echo a=b creates=x}, only: converted, status: [changed, 'failed: *"creates" as a separate argument*'], reason: it is the same as shell}
script:
- {task: {}, r.stdout: *end, reason: "the output has no line end at the end, as with shell"}
- {task: {args: {creates: HERE/file}}, only: converted, status: [skipped, ok], reason: "what creates names exists, so the task is in sync"}
tempfile:
- {task: {prefix: random-}, r.state: ['"file"', '"-"', '"directory"', '"-"'], reason: the result has only the path}
known_hosts:
- {task: {path: HERE/none/hosts}, status: ['failed: *No such file or directory*', changed], file HERE/none: [none, drwxr-xr-x root root], file HERE/none/hosts: [none, "-rw-r--r-- root root b'nodeNN ssh-ed25519 *"], reason: a missing directory is created}
- {task: {state: absent}, file HERE/hosts.old: ["-rw-r--r-- root root b'nodeNN,*", none], reason: no copy of the old file stays}
archive:
- {task: {path: HERE/none}, status: [ok, 'failed: Nothing to pack*'], reason: nothing to pack is an error}
- {task: {path: HERE/dir}, file HERE/out.tgz: ["*[('dir/file'*", "*[('dir', 493, '', b''), ('dir/file'*"], reason: the directory itself is a member too}
- {task: {path: HERE/dir/}, file HERE/out: ["*[('file'*('sub'*('sub/-x'*('sub/link'*", "*[('dir', 493, '', b''), ('dir/file'*('dir/sub'*('dir/sub/-x'*('dir/sub/link'*"], reason: a slash at the end does not remove the directory's name}
htpasswd:
- {task: {crypt_scheme: [plaintext, nonesuch]}, status: [ok, 'failed: *"crypt_scheme" must be one of*'], reason: an unknown or plain scheme is an error in any case}
pam_limits:
- {task: {limit_item: nproc}, r.msg: ['*\t# a\n\n"', '*\n"'], file HERE/limits: ['*infinity\t# a\n\n''', '*infinity\n'''], reason: a line does not get the comment of another one}
- {task: {domain: é}, file HERE/limits: ['*# End of file\xc3*', '*# End of file\n\xc3*'], reason: a new line begins after the end of the last one}
git_config:
- {task: {value: [null, ''], state: null}, status: ['failed: *value*', ok], reason: a task without a value reads the setting}
- {task: {value: RAW true}, only: converted, file HERE/config: *boolean, reason: a boolean is written as true}
timezone:
- {task: {name: UTC}, status: ['failed: *still not desired state*', changed], reason: Ansible fails because UTC is a link to Etc/UTC}
xml:
- {task: {value: 2}, status: ['failed: *must be bytes or unicode*', changed], file HERE/doc: ['*"1.0" encoding="UTF-8"?>\n<a x="1">*\n''', '*\''1.0\'' encoding=\''UTF-8\''?>\n<a x="2">*'''], reason: a number is a string; Ansible ends with a stack trace}
capabilities:
- {task: {capability: nonsense}, status: [ok, 'failed: *must have a "capability" such as*'], reason: a name that is no capability is an error}
fetch:
- {task: {src: [HERE/file, HERE/link]}, file HERE/*: [-rw-r--r-- *, -rw------- *], reason: a file that other users cannot read stays private}
