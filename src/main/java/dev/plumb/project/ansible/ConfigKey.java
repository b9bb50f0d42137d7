package dev.plumb.project.ansible;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A setting of Ansible that can change the result of a run. The others concern its output and its
 * speed.
 *
 * @param keys as {@code SECTION.KEY}; the first that a file has counts
 * @param variables the environment variables that override the file; the first that is set counts
 * @param target depends on the use: an option, a variable, a keyword, or a pattern
 */
record ConfigKey(List<String> keys, List<String> variables, Type type, Use use, String target) {

  enum Type {
    STRING,
    BOOLEAN,
    PATH,
    /** Separated by commas. */
    STRINGS,
    /** Separated by commas. */
    PATHS,
    /** Directories, separated by colons. */
    SEARCH_PATH
  }

  enum Use {
    /** The default of an option of plumb. */
    OPTION,
    /** The weakest value of a variable. */
    VARIABLE,
    /** The default of a keyword of plays. */
    KEYWORD,
    /** The engine asks for it. The target is the variable that overrides it, if there is one. */
    ENGINE,
    /** This package asks for it by the name in the target. */
    OWN,
    /** plumb behaves as with the values that the target matches; others are reported. */
    FIXED,
    /** As {@link #FIXED}, but no value changes what a run that succeeds does to a host. */
    NOTED
  }

  /** Keys, environment variable without {@code ANSIBLE_}, type, use, target. */
  private static final String TABLE =
      """
      defaults.inventory INVENTORY paths option --inventory
      defaults.remote_user REMOTE_USER string option --user
      defaults.private_key_file PRIVATE_KEY_FILE path option --private-key
      defaults.forks FORKS string option --forks
      ssh_connection.timeout,defaults.timeout SSH_TIMEOUT,TIMEOUT string option --timeout
      defaults.ask_pass ASK_PASS boolean option --ask-pass
      defaults.vault_password_file VAULT_PASSWORD_FILE path option --vault-password-file
      defaults.vault_identity_list VAULT_IDENTITY_LIST strings option --vault-id
      defaults.ask_vault_pass ASK_VAULT_PASS boolean option --ask-vault-pass
      defaults.force_handlers FORCE_HANDLERS boolean option --force-handlers
      defaults.module_name MODULE_NAME string option --module-name
      privilege_escalation.become BECOME boolean option --become
      privilege_escalation.become_user BECOME_USER string option --become-user
      privilege_escalation.become_ask_pass BECOME_ASK_PASS boolean option --ask-become-pass
      diff.always DIFF_ALWAYS boolean option --diff
      tags.run RUN_TAGS strings option --tags
      tags.skip SKIP_TAGS strings option --skip-tags
      defaults.ansible_managed MANAGED string variable ansible_managed
      defaults.remote_port REMOTE_PORT string variable ansible_port
      ssh_connection.host_key_checking,defaults.host_key_checking SSH_HOST_KEY_CHECKING,HOST_KEY_CHECKING boolean variable ansible_host_key_checking
      ssh_connection.ssh_args SSH_ARGS string variable ansible_ssh_args
      ssh_connection.ssh_common_args SSH_COMMON_ARGS string variable ansible_ssh_common_args
      ssh_connection.ssh_extra_args SSH_EXTRA_ARGS string variable ansible_ssh_extra_args
      ssh_connection.ssh_executable SSH_EXECUTABLE string variable ansible_ssh_executable
      ssh_connection.retries,connection.retries SSH_RETRIES string variable ansible_ssh_retries
      privilege_escalation.become_method BECOME_METHOD string variable ansible_become_method
      privilege_escalation.become_exe BECOME_EXE string variable ansible_become_exe
      privilege_escalation.become_flags BECOME_FLAGS string variable ansible_become_flags
      defaults.transport TRANSPORT string option --connection
      defaults.any_errors_fatal ANY_ERRORS_FATAL boolean keyword any_errors_fatal
      defaults.no_log NO_LOG boolean keyword no_log
      defaults.strategy STRATEGY string keyword strategy
      defaults.gathering GATHERING string own gathering
      defaults.task_timeout TASK_TIMEOUT string own task_timeout
      defaults.become_password_file BECOME_PASSWORD_FILE path own ansible_become_password
      defaults.connection_password_file CONNECTION_PASSWORD_FILE path own ansible_password
      defaults.hash_behaviour HASH_BEHAVIOUR string own hash_behaviour
      defaults.home HOME path own home
      defaults.interpreter_python PYTHON_INTERPRETER string own interpreter
      defaults.roles_path ROLES_PATH search_path own roles
      defaults.collections_path,defaults.collections_paths COLLECTIONS_PATH search_path own collections
      defaults.library LIBRARY search_path own plugins/modules
      defaults.module_utils MODULE_UTILS search_path own plugins/module_utils
      defaults.filter_plugins FILTER_PLUGINS search_path own plugins/filter
      defaults.test_plugins TEST_PLUGINS search_path own plugins/test
      defaults.lookup_plugins LOOKUP_PLUGINS search_path own plugins/lookup
      defaults.action_plugins ACTION_PLUGINS search_path own plugins/action
      defaults.callback_plugins CALLBACK_PLUGINS search_path own plugins/callback
      defaults.callbacks_enabled,defaults.callback_whitelist CALLBACKS_ENABLED strings own callbacks
      defaults.stdout_callback STDOUT_CALLBACK string own callbacks
      sudo_become_plugin.user,privilege_escalation.become_user SUDO_USER,BECOME_USER string engine ansible_sudo_user
      sudo_become_plugin.executable,privilege_escalation.become_exe SUDO_EXE,BECOME_EXE string engine ansible_sudo_exe
      sudo_become_plugin.flags,privilege_escalation.become_flags SUDO_FLAGS,BECOME_FLAGS string engine ansible_sudo_flags
      sudo_become_plugin.password SUDO_PASS,BECOME_PASS string engine ansible_sudo_pass
      su_become_plugin.user,privilege_escalation.become_user SU_USER,BECOME_USER string engine ansible_su_user
      su_become_plugin.executable,privilege_escalation.become_exe SU_EXE,BECOME_EXE string engine ansible_su_exe
      su_become_plugin.flags,privilege_escalation.become_flags SU_FLAGS,BECOME_FLAGS string engine ansible_su_flags
      su_become_plugin.password SU_PASS,BECOME_PASS string engine ansible_su_pass
      doas_become_plugin.user,privilege_escalation.become_user DOAS_USER,BECOME_USER string engine ansible_doas_user
      doas_become_plugin.executable,privilege_escalation.become_exe DOAS_EXE,BECOME_EXE string engine ansible_doas_exe
      doas_become_plugin.flags,privilege_escalation.become_flags DOAS_FLAGS,BECOME_FLAGS string engine ansible_doas_flags
      doas_become_plugin.password DOAS_PASS,BECOME_PASS string engine ansible_doas_pass
      run0_become_plugin.user,privilege_escalation.become_user RUN0_USER,BECOME_USER string engine ansible_run0_user
      run0_become_plugin.executable,privilege_escalation.become_exe RUN0_EXE,BECOME_EXE string engine ansible_run0_exe
      run0_become_plugin.flags,privilege_escalation.become_flags RUN0_FLAGS,BECOME_FLAGS string engine ansible_run0_flags
      sudo_become_plugin.chdir SUDO_CHDIR string engine ansible_sudo_chdir
      ssh_connection.pkcs11_provider PKCS11_PROVIDER string engine ansible_ssh_pkcs11_provider
      - PRIVATE_KEY string engine ansible_private_key
      - PRIVATE_KEY_PASSPHRASE string engine ansible_ssh_private_key_passphrase
      chroot_connection.exe CHROOT_EXE string engine ansible_chroot_exe
      docker_connection.extra_cli_args - string engine ansible_docker_extra_args
      docker_connection.privileged DOCKER_PRIVILEGED string engine ansible_docker_privileged
      docker_connection.working_dir DOCKER_WORKING_DIR string engine ansible_docker_working_dir
      defaults.podman_executable PODMAN_EXECUTABLE string engine ansible_podman_executable
      defaults.podman_extra_args PODMAN_EXTRA_ARGS string engine ansible_podman_extra_args
      paramiko_connection.remote_port REMOTE_PARAMIKO_PORT string engine ansible_paramiko_port
      paramiko_connection.private_key_file PARAMIKO_PRIVATE_KEY_FILE string engine ansible_paramiko_private_key_file
      paramiko_connection.proxy_command PARAMIKO_PROXY_COMMAND string engine ansible_paramiko_proxy_command
      paramiko_connection.remote_user PARAMIKO_REMOTE_USER string engine ansible_paramiko_user
      paramiko_connection.host_key_checking PARAMIKO_HOST_KEY_CHECKING string engine ansible_paramiko_host_key_checking
      defaults.interpreter_python PYTHON_INTERPRETER string engine interpreter_python
      inventory.host_pattern_mismatch HOST_PATTERN_MISMATCH string engine host_pattern_mismatch
      defaults.allow_embedded_templates ALLOW_EMBEDDED_TEMPLATES boolean noted true
      defaults.become_plugins BECOME_PLUGINS string noted -
      defaults.collections_on_ansible_version_mismatch COLLECTIONS_ON_ANSIBLE_VERSION_MISMATCH string noted warning|ignore
      defaults.collections_scan_sys_path COLLECTIONS_SCAN_SYS_PATH boolean noted true
      defaults.connection_plugins CONNECTION_PLUGINS string noted -
      defaults.module_args MODULE_ARGS string noted -
      defaults.poll_interval POLL_INTERVAL string noted [1-9][0-9]*
      selinux.special_context_filesystems SELINUX_SPECIAL_FS string noted -
      defaults.vault_encrypt_identity VAULT_ENCRYPT_IDENTITY string noted -
      defaults.duplicate_dict_key DUPLICATE_YAML_DICT_KEY string noted warn|ignore
      defaults.enable_task_debugger ENABLE_TASK_DEBUGGER boolean noted false
      defaults.invalid_task_attribute_failed INVALID_TASK_ATTRIBUTE_FAILED boolean noted true
      inventory.enable_plugins INVENTORY_ENABLED string noted -
      defaults.module_ignore_exts MODULE_IGNORE_EXTS string noted -
      defaults.plugin_filters_cfg - string noted -
      defaults.retry_files_enabled RETRY_FILES_ENABLED boolean noted false
      defaults.run_vars_plugins RUN_VARS_PLUGINS string noted demand
      defaults.vault_encrypt_salt VAULT_ENCRYPT_SALT string noted -
      inventory.any_unparsed_is_failed INVENTORY_ANY_UNPARSED_IS_FAILED boolean own any_unparsed_is_failed
      inventory.unparsed_is_failed INVENTORY_UNPARSED_FAILED boolean own unparsed_is_failed
      defaults.error_on_missing_handler ERROR_ON_MISSING_HANDLER boolean own error_on_missing_handler
      defaults.error_on_undefined_vars ERROR_ON_UNDEFINED_VARS boolean noted true
      defaults.executable EXECUTABLE string variable ansible_shell_executable
      defaults.fact_caching CACHE_PLUGIN string fixed (.*\\.)?memory
      defaults.fact_caching_connection CACHE_PLUGIN_CONNECTION path own cache_connection
      defaults.fact_caching_prefix CACHE_PLUGIN_PREFIX string own cache_prefix
      defaults.fact_caching_timeout CACHE_PLUGIN_TIMEOUT string own cache_timeout
      defaults.facts_modules FACTS_MODULES string fixed smart|(.*\\.)?setup
      defaults.force_valid_group_names TRANSFORM_INVALID_GROUP_CHARS string fixed never|ignore
      defaults.inject_facts_as_vars INJECT_FACT_VARS boolean engine inject_facts_as_vars
      defaults.jinja2_extensions JINJA2_EXTENSIONS strings noted jinja2\\.ext\\.(do|loopcontrols)
      defaults.null_representation NULL_REPRESENTATION string fixed (None)?
      defaults.playbook_dir PLAYBOOK_DIR string noted -
      defaults.playbook_vars_root PLAYBOOK_VARS_ROOT string fixed top
      defaults.precedence PRECEDENCE string fixed all_inventory\\W+groups_inventory\\W+all_plugins_inventory\\W+all_plugins_play\\W+groups_plugins_inventory\\W+groups_plugins_play
      defaults.private_role_vars PRIVATE_ROLE_VARS boolean own private_role_vars
      defaults.vars_plugins VARS_PLUGINS search_path own plugins/vars
      defaults.vars_plugins_enabled VARS_ENABLED string fixed (.*\\.)?host_group_vars
      defaults.vault_id_match VAULT_ID_MATCH boolean noted false
      defaults.yaml_valid_extensions YAML_FILENAME_EXT string fixed \\.yml\\W+yaml\\W+json
      inventory.ignore_extensions,defaults.inventory_ignore_extensions INVENTORY_IGNORE strings own ignore_extensions
      inventory.ignore_patterns,defaults.inventory_ignore_patterns INVENTORY_IGNORE_REGEX strings own ignore_patterns
      privilege_escalation.become_allow_same_user BECOME_ALLOW_SAME_USER boolean fixed false
      """;

  static final List<ConfigKey> ALL = TABLE.lines().map(ConfigKey::parse).toList();

  static ConfigKey of(String variable) {
    return ALL.stream().filter(key -> key.variables().contains(variable)).findFirst().orElseThrow();
  }

  /** Returns its key without the section. */
  String name() {
    return keys.getFirst().replaceFirst(".*\\.", "");
  }

  private static ConfigKey parse(String line) {
    String[] words = line.split(" ", 5);
    return new ConfigKey(
        List.of(words[0].split(",")),
        Stream.of(words[1].split(",")).map(name -> "ANSIBLE_" + name).toList(),
        Type.valueOf(words[2].toUpperCase(Locale.ROOT)),
        Use.valueOf(words[3].toUpperCase(Locale.ROOT)),
        words[4]);
  }
}
