returns:
  name, state, enabled: As the task has them; a restart gives the state `started`.
  status: All properties of the unit that `systemctl show` prints, after the changes.
differences:
  - "`daemon_reload` reloads only if a file has changed, and is then a change. `daemon_reexec` is always a change."
  - A unit that ends at once after its start fails the task, unless it is of the type oneshot or systemd skipped it for a condition.
examples: |
  - name: start now and at every boot
    service:
      name: nginx
      state: started
      enabled: true

  - name: reload, usually as a handler
    service:
      name: nginx
      state: reloaded

  - name: run a service of the user deploy, who needs "loginctl enable-linger"
    systemd:
      name: syncthing
      scope: user
      state: started
      enabled: true
    become: true
    become_user: deploy
