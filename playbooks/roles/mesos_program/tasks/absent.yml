# Removes what main.yml installs.
- name: remove the package of ClusterD
  apt:
    name: aventer-mesos
    state: absent
    purge: true
    autoremove: ${teardown_autoremove}
  when: bool(mesos_from_package)

- name: remove the repository of ClusterD
  deb822_repository:
    name: clusterd
    state: absent
  when: mesos_package_repository?has_content

- name: remove the key of that repository
  file:
    path: /etc/apt/keyrings/clusterd.${item}
    state: absent
  loop: [asc, gpg]
  when: mesos_package_repository?has_content

- vars:
    archive: /var/lib/mesos/${mesos_program?keep_after_last("/")}.archive
    prefix: ${mesos_prefix}
  block:
    - name: remove the files of the archive # noqa: risky-shell-pipe -- a broken archive lists what it can
      shell:
        cmd: |
          cd '${prefix}' && tar --list --file='${archive}' | grep -v '/$' | xargs -d '\n' rm -f --
          rm -f '${archive}'
        onlyif: test -e '${archive}'

    - name: remove ${mesos_program?keep_after_last("/")}
      file:
        path: ${mesos_program}
        state: absent
