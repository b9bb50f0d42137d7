returns:
  path, dest: The path of the file.
  state: "Its kind: file, directory, link or absent."
  mode, owner, group, uid, gid, size: Its permissions, and its size in bytes.
  src: What a link leads to.
differences:
  - In a directory that another user can write to, the task refuses to give away a file with several hard links, and to set a set-id bit of a pipe or socket. That user could have put another file in its place.
  - "`owner` and `group` of a link apply to the link itself, `mode` to its target. In Ansible content, all three apply to the target."
  - A link needs `src`, unless it exists and the task sets its mode, owner or group.
  - "`state: absent` refuses directories that the system needs, such as `/etc`, and leaves other file systems below the path alone."
  - "`attributes` cannot be combined with `recurse`, and the SELinux context `_default` is refused on a host with SELinux: run `restorecon`."
  - With `recurse`, links in the directory are not followed. Ansible content gets a warning where that matters.
  - With `attributes`, an immutable file is changed too, and gets its attributes again. Removing an attribute that the file lacks is no change.
  - For the state `hard`, a relative `src` is resolved from the directory of the link.
examples: |
  - name: a directory for uploads
    file:
      path: /srv/uploads
      state: directory
      owner: www-data
      group: www-data
      mode: "0750"

  - name: a link to the current release
    file:
      path: /srv/app/current
      src: /srv/app/releases/42
      state: link

  - name: remove a file
    file:
      path: /etc/nginx/sites-enabled/default
      state: absent
