# Why tasks differ, by regular expressions for the lines that "--show" prints. The first match counts.
# Line numbers are those of the targets of ansible-core 2.19.11.
The test asserts the wording of an error or of a task's name:
  - 'do not hold: .*(\bmsg\b|argument_errors|ansible_failed_task\.name)'
Results lack warnings, message, path_content, the diff of copy as a list, and the last newline of cmd:
  - "has no key '(warnings|message|path_content)'|do not hold: 'warnings' in"
  - 'copy/tasks/main.yml:103 |command_shell/tasks/main.yml:410 '
"plumb accepts what Ansible rejects: local with umask or a range of IDs, /etc/crontab, an undefined label, a fact outside gather_subset":
  - 'test_umask.yml:46 |_min_max.yml:(59|67) |cron/tasks/main.yml:214 |loops/tasks/main.yml:380 |test_systemd_version.yml:[26] '
"plumb rejects what Ansible accepts: a password that is no hash, a mapping as a path, an unknown encoding, !!binary that is not UTF-8":
  - 'must have the hash|test_create_user_home.yml:215 |find/tasks/main.yml:253 |test_complex_role_fails.yml:(2|85) '
The test needs an action plugin, a connection plugin or internals of Ansible:
  - 'is an action plugin|Invalid connection variable|ansible._protomatter|"_diff_peek"'
"Links are not followed: by recurse, and to an SSH key that its user cannot read":
  - 'file/tasks/main.yml:(875|890) |ssh_keygen.yml:(55|74) '
Includes without templates are read before the run, and run_once applies to their tasks:
  - 'public_exposure/playbook.yml:31 |include_import/run_once/|test_notify_included-handlers.yml:1 '
Handlers that notify each other run once:
  - 'test_handlers_infinite_loop'
find does not count entries below its depth, and does not report files in another encoding:
  - 'find/tasks/main.yml:(209|304|318) '
service fails in a chroot, ignores the module_defaults of systemd, and does not count a unit with an alias as enabled:
  - 'Running in chroot|service/tasks/tests.yml:(1|28) '
plumb fails if it cannot keep the owner of a file that it replaces, and Ansible changes the owner:
  - 'worldwritable/file.txt'
Ansible reports a change for an attribute that the file has, and fails its own assertion:
  - 'file/tasks/main.yml:169 '
A role without arguments is not validated:
  - 'roles_arg_spec/test.yml:2 '
ansible_managed in ansible.cfg is no template:
  - 'template/ansible_managed.yml:48 '
The test delegates to random hosts:
  - 'test_random_delegate_to_with_loop.yml:21 '
"A check does not run commands and relies on nothing that is pending (unknown)":
  - '/unknown\b'
with_fileglob is sorted, so the files of the test run in another order:
  - 'docker_login.yml:7 |docker_swarm/tasks/cleanup.yml:6 '
Starting a replica that runs, or stopping a stopped one, is no change:
  - 'mysql_replication_initial.yml:(273|310) '
A check of a compose project neither builds nor pulls:
  - 'docker_compose_v2/tasks/tests/(build.yml:89|pull.yml:(66|138)) '
Without ignore_build_events, a build from the cache is a change too:
  - 'docker_compose_v2/tasks/tests/build.yml:81 '
Quotes in a path are part of it:
  - 'synchronize/tasks/main.yml:56 '
Results lack the message of a loop and the warning about MPMs:
  - 'synchronize/tasks/main.yml:188 |635-apache2-misleading-warning.yml:16 '
Apache's configuration is checked only after a change:
  - 'apache2_module/tasks/actualtest.yml:188 '
C.UTF-8 is listed in /etc/locale.gen like any other locale:
  - 'locale_gen/tasks/basic.yml:26 '
