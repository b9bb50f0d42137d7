# Prints "other" for a dockerd that is not from the package docker.io, and "split" where its client is a separate package.
- name: find the source of docker # noqa: risky-shell-pipe -- no output means that the package is not installed
  shell: |
    . /etc/os-release
    if command -v dockerd >/dev/null && ! dpkg-query -W -f '${r"${db:Status-Status}"}\n' docker.io 2>/dev/null | grep -qvE 'not-installed|config-files'; then
      echo other
    elif [ "$ID" = debian ] && [ "$VERSION_ID" != 11 ] && [ "$VERSION_ID" != 12 ]; then
      echo split
    fi
  register: docker_source
  changed_when: false
  check_mode: false
