differences:
  - All keys of the same type and marker are replaced. Ansible replaces the first one, even that of a `@cert-authority`. Ansible content gets a warning where that matters.
  - A symbolic link at `path` stays, and its target is edited.
examples: |
  - name: trust the key of a code host
    known_hosts:
      name: git.example.com
      key: git.example.com ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAILdFsMinOwoc3cCB1eO+DYysqRRmbVXjKO1SVgNWAhEH
