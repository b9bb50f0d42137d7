package dev.plumb.module.internal;

import java.util.Set;

/**
 * The names that a project cannot take: those of plumb 0.4.0. Never add one. A project's own
 * module, parameter or plugin wins over each other built-in name, so that a new name breaks no
 * project.
 */
public enum ReservedNames {
  MODULES(
      """
      acl add_host alternatives apache2_module apk apt apt_key apt_repository archive assemble
      assert async_status authorized_key blockinfile calico_ip_pool calico_node capabilities
      cluster_secret command copy cron cronvar deb822_repository debconf debug dnf dnf5
      docker_compose_v2 docker_container docker_daemon docker_image docker_image_build
      docker_image_pull docker_login docker_network docker_swarm docker_swarm_service docker_volume
      dpkg_divert dpkg_selections etcd_certificates etcd_member fail fetch file filesystem find
      firewalld gather_facts get_url getent git git_config group group_by hostname htpasswd
      http_proxy include include_role include_tasks include_vars ini_file iptables iptables_chain
      known_hosts lineinfile locale_gen lvg lvol make mesos_agent mesos_master meta modprobe mount
      mount_facts mysql_db mysql_replication mysql_user network_link network_namespace npm
      openssh_keypair openssl_certificate openssl_certificate_info openssl_csr openssl_privatekey
      openssl_privatekey_info package package_facts pacman pam_limits pamd parted pause ping pip
      postgresql_db postgresql_ext postgresql_privs postgresql_schema postgresql_user preflight raw
      reboot replace rpm_key script seboolean sefcontext selinux seport service service_facts
      set_fact set_stats setup shell slurp snap stat sudoers supervisorctl synchronize sysctl
      systemd systemd_service tempfile template timezone ufw unarchive uri user
      validate_argument_spec wait_for wait_for_connection weave x509_certificate
      x509_certificate_info xml yum yum_repository zookeeper zypper
      """),
  KEYWORDS(
      """
      action allow_lockout always any_errors_fatal args async become become_exe become_flags
      become_method become_user block break_when changed_when check_mode collections connection
      delay delegate_facts delegate_to diff environment extended failed_when force_handlers
      gather_facts handlers hosts ignore_errors ignore_unreachable import_playbook import_role
      import_tasks include_role include_tasks include_vars index_var label listen local_action loop
      loop_control loop_var max_fail_percentage module_defaults name no_log notify order pause poll
      port post_tasks pre_tasks register remote_user rescue retries retry role roles run_once serial
      strategy tags tasks throttle timeout until vars vars_files vars_prompt when with_cartesian
      with_dict with_fileglob with_first_found with_flattened with_indexed_items
      with_inventory_hostnames with_items with_list with_nested with_sequence with_subelements
      with_together
      """),
  ROLE_KEYWORDS(
      """
      allow_lockout any_errors_fatal become become_exe become_flags become_method become_user
      check_mode collections delegate_facts delegate_to diff environment ignore_errors
      ignore_unreachable module_defaults name no_log port remote_user retry role run_once tags
      throttle timeout vars when
      """),
  FILTERS(
      """
      abs attr b64decode b64encode basename batch bool capitalize center checksum combinations
      combine comment commonpath count counter d default dict dict2items dict_kv dictsort difference
      dirname e escape expanduser expandvars extract fileglob filesizeformat first flatten float
      forceescape format from_json from_yaml from_yaml_all groupby groupby_as_dict hash
      human_readable human_to_bytes indent int intersect ipaddr ipmath ipsubnet ipv4 ipv6 ipwrap
      items items2dict join json_query last length list lists_mergeby log lower mandatory map max
      md5 min network_in_network network_in_usable next_nth_usable normpath nthhost password_hash
      path_join permutations pow pprint previous_nth_usable product quote random random_mac realpath
      reduce_on_network regex_escape regex_findall regex_replace regex_search reject rejectattr
      rekey_on_member relpath replace reverse root round safe select selectattr sha1 shuffle slice
      sort split splitext strftime string striptags subelements sum symmetric_difference ternary
      title to_datetime to_json to_nice_json to_nice_yaml to_uuid to_yaml tojson trim truncate
      type_debug union unique unvault upper urldecode urlencode urlize urlsplit vault version_sort
      win_basename win_dirname win_splitdrive wordcount wordwrap xmlattr zip zip_longest
      """),
  TESTS(
      """
      != < <= == > >= abs all any boolean callable change changed contains defined directory
      divisibleby eq equalto escaped even exists failed failure false falsy file filter finished
      float ge greaterthan gt in in_network integer ip ip_address ipv4 ipv4_address ipv6
      ipv6_address is_abs is_dir is_file is_link is_mount is_same_file isnan issubset issuperset
      iterable le lessthan link link_exists lower lt mapping match mount nan ne none number odd
      reachable regex same_file sameas search sequence skip skipped started string subset succeeded
      success successful superset test timedout true truthy undefined unreachable upper uri url urn
      vault_encrypted vaulted_file version version_compare
      """),
  LOOKUPS(
      """
      cartesian csvfile dict env file fileglob filetree first_found flattened indexed_items ini
      inventory_hostnames items lines list merge_variables nested password pipe random_choice
      sequence subelements template together unvault url varnames vars
      """);

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<String> names;

  ReservedNames(String words) {
    names = Set.of(words.replace('\n', ' ').split(" "));
  }

  public Set<String> all() {
    return names;
  }

  public boolean contains(String name) {
    return names.contains(name);
  }
}
