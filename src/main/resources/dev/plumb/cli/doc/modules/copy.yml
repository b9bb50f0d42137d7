examples: |
  - name: copy a file from the directory files
    copy:
      src: motd
      dest: /etc/motd
      mode: "0644"

  - name: write a file, and check it first
    copy:
      content: "deploy ALL=(ALL) NOPASSWD: /usr/bin/systemctl restart app\n"
      dest: /etc/sudoers.d/deploy
      mode: "0440"
      validate: visudo -cf %s
