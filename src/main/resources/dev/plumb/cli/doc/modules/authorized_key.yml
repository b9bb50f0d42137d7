examples: |
  - name: key of an administrator
    authorized_key:
      user: deploy
      key: "${file('keys/ann.pub')}"
