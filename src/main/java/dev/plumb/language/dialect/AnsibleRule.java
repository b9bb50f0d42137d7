package dev.plumb.language.dialect;

import dev.plumb.diagnostic.Language;

/**
 * A behaviour of Ansible that plumb has only in Ansible content, because a plumb project must keep
 * its own. The table in {@code docs/reference/ansible-reference.md} is generated from this list.
 */
public enum AnsibleRule {
  // Playbooks
  MISTAKES_ARE_OBEYED(
      "a value that YAML misreads, a file of sops, conflict markers in a copied directory, a block of `blockinfile` without its end, a `search_string` that is also a part of longer names, an empty `regexp`",
      "give Ansible's result instead of [an error](lint.md) or the intended one"),
  ERRORS_WHEN_REACHED(
      "an error in a task, a variable or an included file",
      "fails only the hosts that reach it, and is a warning before the run. An apply does not start if a host is [certain to reach](lint.md#certain-failure) what plumb lacks"),
  INCLUDE_KEEPS_TAGS(
      "tags of an include", "select the include, and are not passed on to its tasks"),
  LATE_KEYWORDS(
      "`run_once`, `check_mode`, `diff`, `any_errors_fatal`, `ignore_unreachable`, `delegate_facts`, the module of `action`",
      "can be templates that do not use `item`; the report then has an extra line for the task"),
  INNER_DEFAULTS_REPLACE(
      "an entry of `module_defaults`",
      "replaces the outer entry for that module instead of adding to it, and can name an action group"),
  OWN_MODULES_FIRST(
      "a short name of a module",
      "means the module of that name in `collections` or, with `--ansible-plugins`, in `library/`, before plumb's"),
  IMPORTS_BESIDE_ENTRY_FILE(
      "an import in the file of `tasks_from`",
      "is searched next to that file first, not in `tasks/`"),
  PLUGIN_MODULE_CALLS("a module of Ansible", "gets null arguments"),
  OVERWRITING_TASKS(
      "tasks that [overwrite each other](lint.md#conflicting-tasks), or a file that one writes and another edits",
      "change the host and notify their handlers in each run. A conflict is a warning"),
  UNAPPLIED_EDITS_WARN(
      "an [edit](plans.md#edits-that-cannot-be-applied) that the module does not apply by itself",
      "is a warning: no former line is replaced or moved, and no service is restarted for its unit"),
  DIFFERENCES_WARN(
      "a task that leaves another host than Ansible's module would",
      "warns, where the module's page says so"),
  ORIGINAL_MODULES(
      "a task with an argument or a value that a built-in module lacks",
      "runs with [Ansible's module](#plugins) if plugins are on"),
  TEMPLATES_IN_KEYS(
      "a template in the key of a mapping",
      "is rendered once the key is a loop item or the value of a fact"),
  EMPTY_DELEGATE("an empty `delegate_to`", "delegates nothing"),
  SHELL_EXECUTABLE(
      "`ansible_shell_executable`", "is the default of `executable` for `shell` and `raw`"),
  FILES_OF_PARENT_ROLES(
      "the files, templates and included variables of a role",
      "are also searched in the roles that include or require it"),
  LOCALHOST_HAS_VARIABLES(
      "a `localhost` that no inventory lists",
      "has the variables of the group `all`, except those of SSH, and its `host_vars`"),
  PYTHON_EXECUTABLE(
      "`ansible_python.executable`",
      "is the path in `ansible_python_interpreter`, or else the name of `python3` with its version"),
  FACTS_ALWAYS_DEFINED("`ansible_facts`", "is empty, not undefined, before facts are gathered"),
  LOOPS_ARE_LOOKUPS("`with_NAME`", "is the lookup of that name, and works for every lookup"),
  FATAL_ERRORS_RUN_RESCUE(
      "`any_errors_fatal`",
      "makes the failure of one host one of all, so all of them run `rescue` and `always`"),
  ROLES_RUN_ONCE(
      "equal entries of `roles` and `dependencies`",
      "run once on each host in a play, also if includes lead to them. An entry whose tasks were all skipped does not count"),

  FIRST_HOST_CONTROLS_PLAY(
      "`when` of `end_play`, `end_batch`, `clear_facts`, `clear_host_errors`",
      "is evaluated for the first host, and decides for all"),

  // Handlers
  LAST_ATTEMPT_NOTIFIES(
      "a task with `until`", "notifies handlers only if its last attempt succeeds with a change"),
  UNTIL_FAILS_AT_ONCE(
      "an `until` that reads a key which the result lacks", "fails the task without a retry"),
  INCLUDE_VARS_SEE_INNER_ITEM(
      "`item` in the `vars` of a looped include",
      "is the item of the task that uses the variable, if that has a loop too; plumb warns"),
  SKIPPED_ROLE_KEEPS_HANDLER(
      "the handler of a later role",
      "replaces the notifying role's own of that name, even if `when` skips the later role; plumb warns"),
  HANDLER_ERRORS_AT_RUN_TIME(
      "an unknown handler",
      "fails the task that notifies it, if the task changes something; with `error_on_missing_handler = false`, it is a warning"),
  LISTENERS_BY_ROLE(
      "`listen`",
      "is no template. `ROLE : TOPIC` notifies the listeners of one role. Of listeners with the same name in several roles, only the last runs"),
  INCLUDED_HANDLERS_RUN_ONCE(
      "the handlers of a role that is included several times with the same variables", "run once"),
  NOTIFIES_WITHOUT_MARKER(
      "a task that only reads, such as `debug`",
      "notifies handlers without a connection, so the next run does not catch up on them"),

  INCLUDES_IN_COMMON_ORDER(
      "an include whose loop differs between hosts",
      "runs the items in the order in which the hosts first name them, even if a later host lists them in another order"),
  RESULT_EXPRESSIONS(
      "`register` with a mapping, and `_task`",
      "work [as in ansible-core 2.21](#ansible-core-221-and-222)"),

  // Variables and facts
  ROLE_VARIABLES_STAY_IN_ROLE(
      "`vars` of a role's entry or of `import_role`",
      "stay in the role. `public` and `private_role_vars` decide whether the play sees the role's own variables"),
  ROLE_VARIABLES_ORDER(
      "a variable that several roles define",
      "comes from the task's role or its dependencies, else from the last imported role, else from the last entry of `roles`"),
  LATE_VARS_FILES(
      "`vars_files`",
      "can use facts and inventory variables in a name; that file and the later ones then have the precedence of `include_vars`. A missing file fails only the hosts that need it"),
  ROLE_IN_WORKING_DIRECTORY(
      "a role that is nowhere else", "can be a directory relative to the working directory"),
  VARS_DIRECTORY_ORDER(
      "`include_vars` with `dir`",
      "follows symbolic links, and reads a directory before its subdirectories; `ignore_files` has regular expressions"),
  FACTS_STAY_AS_GIVEN(
      "`set_fact`, `include_vars`",
      "keep the string `true` or `false` that a template yields; `include_vars` accepts any name"),
  PLUGIN_VARIABLES(
      "the variables of one connection or become method",
      "win over the general ones: `ansible_ssh_user` over `ansible_user`, `ansible_sudo_user` over `ansible_become_user`. Different values of both are no error"),
  CONNECTION_ALIASES(
      "`ansible_ssh_user`, `ansible_user`, and the pairs for the host, the port, the password and the key",
      "have the value of the other name in a task, if only that is set"),
  DISTRIBUTION_FACTS(
      "the facts of the distribution",
      "have Ansible's values, such as `NA` for a missing one and the service pack as the release of SLES"),
  ROLE_NAMES_VARIABLE("`role_names`", "is another name of `ansible_play_role_names`"),
  DELEGATE_ADDRESS(
      "`ansible_host` in a delegated task",
      "is the delegate's address, unless the task's host sets the variable"),
  FACTS_WITH_BECOME(
      "facts",
      "are all gathered as the user that the play becomes, so `ansible_env` can be root's, and `ansible_user_id` names that user"),
  FACT_VALUES("`virtualization_type`, the loopback", "have Ansible's names, and no `macaddress`"),
  MODULE_FACTS_ARE_VARIABLES("the facts of modules such as `package_facts`", "are variables too"),
  PYTHON_BOOLEANS_IN_ENVIRONMENT("a boolean in `environment`", "becomes `True` or `False`"),
  UNKNOWN_HOME_STAYS("`~USER` in a path", "stays as it is if there is no such user"),
  ARGUMENT_SPEC_CONVERTS("an argument specification", "converts values to their types"),
  ARGUMENT_ERRORS_RETURNED(
      "a role with invalid arguments",
      "fails with `argument_errors`, `argument_spec_data` and `validate_args_context`"),

  // Checks and results
  QUERIES_RUN_IN_TURN(
      "a command that is declared read-only",
      "runs in its turn and once, unless plumb knows that it only reads"),
  KNOWN_QUERIES_RUN_IN_CHECK(
      "`command`, `shell` with `changed_when`",
      "run in a check if no change is pending and they are known to only read: `cat`, `grep`, `dpkg-query`, `systemctl is-active` and similar queries, and pipelines of them"),
  UNCHECKED_COMMANDS_ARE_NAMED(
      "other commands of roles with `changed_when: false` and no `register`",
      "are skipped in a check, with a warning that it sees no drift in what they set"),
  HARMLESS_UNKNOWN_IS_SKIPPED(
      "`debug`, `set_fact`, `stat`, `find`",
      "are skipped in a check, not `unknown`, if they need the effect of a task with `changed_when: false` and no change is pending"),
  UNCHANGING_TASK_IS_SKIPPED(
      "a task with `changed_when: false`", "is skipped in a check if its arguments are unknown"),
  CHECKED_COMMAND_IS_SKIPPED(
      "a command without guards, with `check_mode: true` in an apply",
      "is skipped and has an empty output, instead of an unknown result"),
  ACCEPTED_FAILURE_IS_NO_CHANGE(
      "a failure that `failed_when` accepts", "is a change only for a command"),
  RESULT_HAS_DIFF(
      "`file`, `git_config`",
      "return `diff` in diff mode, with Ansible's keys except `path_content`"),

  // Modules

  INVENTORY_ADDITION_IS_CHANGE(
      "`add_host`, `group_by`", "report an addition as a change, except in a check"),
  UNNAMED_THINGS_GO(
      "what a task does not name: packages, memberships, privileges, volumes, mount options, a key's options, mode or directory, and a hashed name in `known_hosts`",
      "goes as in Ansible instead of [staying](plans.md#what-a-task-does-not-name)"),
  RULES_KEEP_THEIR_PLACE(
      "`iptables`, `ufw`", "never move a rule, whatever the order of the tasks is"),
  CONFLICTS_ONLY_WARN(
      "a repository that still has two keys at the end of a play", "is only a warning"),
  OLDER_DEB_IS_OK(
      "`apt` with a `deb` that is older than the installed version", "is ok, with a warning"),
  APT_PREFERS_REAL_PACKAGE(
      "`apt`", "installs a real package even if another one provides its name"),
  DEB_FETCHES_MISSING_LISTS(
      "`apt` with `deb` on a host without package lists",
      "fetches the lists, unless the task has `update_cache: false`"),
  UPDATE_CHANGES_ONLY_WITH_NEW_LISTS(
      "`apt`, `package` with only `update_cache`",
      "are a change only if the host has no package lists or gets newer ones"),
  KEY_WITH_UNDERSCORE("`authorized_key`", "accepts a key with `_`, which is not base64"),
  MISSING_PROGRAM_STATUS("`command`", "returns 2 for a missing program, not 127"),
  OPTIONS_IN_COMMAND_LINE(
      "the line of `command` and `shell`",
      "can contain `chdir=` and `creates=`. A backslash that is a word of its own joins lines"),
  COPY_KEEPS_DIRECTORIES(
      "`copy` of a directory",
      "gives `owner`, `group` and `directory_mode` only to new directories"),
  COPY_CONTEXT_OF_DIRECTORY(
      "`copy` of a directory with an SELinux context", "fails only on a host with SELinux"),
  COPY_MODE_OF_TOP_DIRECTORY(
      "`copy` of a directory with `remote_src`",
      "gives `mode` to the top directory, and ignores `directory_mode`"),
  NEW_PARENTS_GET_PERMISSIONS(
      "`copy`, `template` into a new directory",
      "give it `owner`, `group` and `directory_mode`, not the default permissions"),
  CRON_FILE_WITH_ANY_NAME("`cron`", "accepts a name in `cron_file` that Debian's cron ignores"),
  REPOSITORY_FILE_NAMES(
      "`deb822_repository`",
      "leaves dots out of the name of a new file, as ansible-core 2.20 does. A removal also takes the repository's key in `/etc/apt/keyrings/NAME.asc`"),
  CONTAINER_KEEPS_OTHER_ENTRIES(
      "`docker_container`",
      "keeps an entry that is removed from an argument, unless the comparison is strict"),
  CONTAINER_MAY_END(
      "`docker_container` with `state: started`", "succeeds even if the container ends at once"),
  BUILD_CONTEXT_ON_HOST(
      "`docker_image`", "finds `build.path` on the host, and each host builds the image"),
  CHECK_TRIES_REGISTRY_LOGIN(
      "`docker_login`", "tries a new password in a check, if the host has curl"),

  SWARM_DOES_NOT_WAIT("`docker_swarm` on one host", "does not wait for the node"),
  SWARM_FOR_EACH_HOST(
      "`docker_swarm` on several hosts, without `role` and `members`",
      "founds a swarm on each of them"),
  SWARM_ACTIONS("`docker_swarm`", "returns Ansible's sentence in `actions`"),
  SERVICE_UPDATE_REPLACES(
      "an update by `docker_swarm_service` with `image`",
      "removes the settings that the task does not name"),
  VOLUME_MAY_DIFFER(
      "`docker_volume` with `recreate: never`", "accepts a volume with other options"),
  FIND_SKIPS_UNREADABLE(
      "`find`", "lists an unreadable directory in `skipped_paths` instead of failing"),
  FRACTIONAL_TIMES("`find`, `stat`", "return times with fractions of a second"),
  FIREWALLD_WORKS_OFFLINE(
      "`firewalld`", "makes a change that is only permanent even if the daemon does not run"),
  DOWNLOAD_NAMED_BY_SERVER(
      "`get_url` into a directory", "uses the server's file name, not the one in the URL"),
  INI_BEGINS_WITH_EMPTY_LINE("`ini_file`", "begins a new file with an empty line"),
  INI_KEEPS_OTHER_VALUES(
      "`ini_file` with `exclusive: false`",
      "adds a line for `value` instead of replacing the first one, and removes nothing without a value"),
  MYSQL_ON_LOCALHOST(
      "the modules of MySQL",
      "ignore `host` and `port` in option files, unless `mysql_db` has `config_overrides_defaults`"),
  INIT_SCRIPTS_BESIDE_UNITS(
      "`service_facts` with systemd",
      "also lists the scripts of `/etc/init.d`, such as `ssh` beside `ssh.service`, and gives an alias the state of its unit"),
  KEY_OF_USER(
      "a new SSH key of `user`", "has Ansible's comment, and a public key with the mode 0644"),
  MODE_OF_PUBLIC_KEY("`openssh_keypair`", "gives `mode` to the public key too"),
  CSR_IN_ANY_ORDER(
      "`openssl_csr`",
      "accepts another order of the names and, without `subject_ordered`, of the subject"),
  PRIVATE_KEY_FORMAT(
      "`openssl_privatekey`",
      "writes PKCS #1 by default, and gives a key the passphrase that it lacks"),
  RPM_DEPENDENCIES(
      "`package` with zypper or dnf",
      "leaves out recommended packages with zypper. With dnf, a removal with `autoremove` takes all unneeded packages"),
  PAM_EMPTY_ARGUMENTS(
      "`pamd` with `state: updated`", "removes all arguments for an empty string or list"),
  LINK_OWNER_TO_TARGET(
      "`file` with `state: link`",
      "gives `owner` and `group` to what the link leads to, unless `follow` is false"),
  CHILDREN_TO_LAST(
      "`xml` with `add_children`", "adds them only to the last element that `xpath` selects"),
  HEAD_KEEPS_BRANCH("`git` with `version: HEAD`", "updates the branch that a checkout is on"),
  MOUNT_EDIT_WAITS(
      "an edit of `mount` that a remount cannot make", "is written to fstab, with a warning"),
  MISSING_GROUP_FAILS(
      "a reference to a missing group in `replace` or `lineinfile`",
      "always fails the task, also where it [may be meant as text](lint.md#literal-reference)"),
  REPLACE_ANCHORS_AT_FILE_ENDS(
      "`^` and `$` in `after` and `before` of `replace`",
      "match only at the ends of the file, and `.` matches line endings there"),
  CREATES_SKIPS("`script`, `unarchive` with `creates`", "are skipped if the path exists"),
  DAEMON_RELOAD_IS_NO_CHANGE(
      "`daemon_reload`, `daemon_reexec` of `service`",
      "are not reported as a change, and can be false in a task without `name`"),
  SERVICE_MAY_END("`service`", "succeeds if `systemctl` does, even if the unit ends at once"),
  UPLOAD_AS_BY_RSYNC(
      "`synchronize`",
      "gives an existing directory the mode of its source, takes `/DIRECTORY/.` for its contents, and skips a directory without `recursive` instead of refusing it"),
  NEW_FILES_ARE_PUBLIC(
      "a new file on a host without `mode`",
      "gets 0644, also if it [has a secret or a private source](../guide/secrets.md#new-files)"),
  BACKUP_BESIDE_FILE(
      "`backup`",
      "keeps the old file beside the new one, except in a directory such as `sites-enabled`"),
  PASSWORD_AS_WRITTEN(
      "`password` of `user`", "keeps each leading `!`, and `password_lock` adds one"),
  TIMEZONE_ONLY_LINK("`timezone`", "leaves `/etc/timezone` alone on a host with systemd"),
  DOWNLOAD_ASKS_FOR_NEWER(
      "`get_url` without a checksum", "asks the server for a newer file, as with `if_newer`"),
  DOWNLOAD_NEGOTIATES_LOGIN(
      "`get_url` without `force_basic_auth`",
      "sends the password only if the server asks for it, and lets it choose the method"),
  REQUEST_IS_NO_CHANGE("`uri` without `dest`", "is never `changed`");

  private final String subject;
  private final String behaviour;

  /**
   * @param behaviour continues the sentence that the subject begins
   */
  AnsibleRule(String subject, String behaviour) {
    this.subject = subject;
    this.behaviour = behaviour;
  }

  /** Returns whether the rule holds for what is written in a language. */
  public boolean appliesTo(Language language) {
    return language == Language.JINJA2;
  }

  String tableRow() {
    return "| " + subject + " | " + behaviour + " |";
  }
}
