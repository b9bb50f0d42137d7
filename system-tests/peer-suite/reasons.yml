# Why tasks differ, by regular expressions for the lines that "--show" prints. The first match counts.
recurse does not follow links:
  - 'file/tasks/main.yml:(872|887) '
Times are whole seconds:
  - 'file/tasks/main.yml:220 '
Null as a value, a list in a text and == for lists are errors (coming-from-ansible.md):
  - 'apt/tasks/repo.yml:(112|176) |is a list, but a text|loops/tasks/main.yml:243 '
plumb's texts, and what failures and checks return, are different:
  - 'do not hold: .*\bmsg\b|\.(message|warnings)\b'
  - 'has no "(msg|rc|warnings|src|md5sum|path_content)"'
  - "contains\\((copy|template)_result, '(src|md5sum)'\\)"
  - 'argument_errors|warnings'
  - 'function "(length|contains)" has no value|"length" failed\. The argument .* nothing|nothing cannot contain'
  - 'diff_output\.diff|diff\.before|examined ==|mimetype|_result[56]\.cmd'
  - 'type_debug|foo\[0\]|ansible_search_path =='
  - 'has no "(name|src)"'
"A check does not run commands and relies on nothing that is pending (unknown)":
  - 'unknown'
add_host and group_by change nothing on a host and are ok:
  - ' (add_host|include_import|delegate_to|meta_tasks|no_log)/\S+ (\S+ )?changed/ok'
  - 'add_host/.*(changed|hostport)'
Refused early or on purpose, because it has no effect, loses data or fails later (coming-from-ansible.md):
  - 'Invalid arguments?:|Something else is in its place|Unknown argument: The module command'
  - 'An expression must be a text|must have the hash|takes one line|Unknown handler'
  - 'Invalid connection variable|Invalid option|ansible_managed\.yml|test_play_level_role_fails|no argument "umask"'
  - 'lineinfile/tasks/main.yml:(435|460)|test_umask'
Ansible fails and plumb does not. Ansible is newer than the test, a program is missing, or plumb accepts more:
  - ' failed/(ok|changed|failed|-)(\s|$)'
  - 'failed,failed/failed'
Keywords of an include apply to its tasks, and includes without templates are read before the run:
  - 'validate_tags|public_exposure|include_import/run_once|test_notify_included'
Handlers that notify each other run once, and listen accepts templates:
  - 'infinite_loop|test_templating_in_handlers'
Settings and expressions of Jinja2 that FreeMarker lacks:
  - 'trim_blocks|lstrip_blocks|comment_start_string|custom_comment_string|Jinja2|FreeMarker'
  - 'template/(72262|72615|in_template_overrides|lazy_eval|undefined|tasks/main.yml:(279|320))'
  - 'loops/tasks/main.yml:(42|46)|template/tasks/main.yml:(692|700|726|748|778|789|797)'
Modules, arguments and facts that plumb lacks:
  - 'plumb has no module|has no argument|must begin with the name of a module|modification_time|ansible_fips'
Follow from another difference, on the host or in the playbook:
  - 'cron/tasks/main.yml:313|find/tasks/main.yml|user/tasks/test_(password_lock|local_expires)'
The test needs its own plugins or Ansible itself, or runs systemctl in a chroot:
  - 'Running in chroot|has_hostvars|lookup_context|ansible-playbook'
refresh_inventory changes the first host, on which run_once runs in Ansible:
  - 'meta_tasks/refresh'
An installed package keeps its mark, and apt needs no python3-apt:
  - 'showmanual|apt/tasks/(apt.yml:(14|120)|url-with-deps.yml:2) '
Ansible counts a unit with an alias as enabled, and removes the alias to disable it:
  - 'service/tasks/tests.yml:1 '
A role without arguments is not validated:
  - 'roles_arg_spec/test.yml:2 '
plumb reports a reload of systemd, or a removal of unused packages, that Ansible does without reporting it:
  - 'test_unit_template.yml:10 |apt/tasks/repo.yml:241 '
plumb fails if it cannot keep the owner of a file that it replaces, and Ansible changes the owner:
  - 'worldwritable/file.txt'
Ansible reports a change for an attribute that the file has, and fails its own assertion:
  - 'file/tasks/main.yml:166 '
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
