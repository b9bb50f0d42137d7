returns:
  path, filename: The file.
  mode, owner, group, uid, gid: Its permissions.
  backup_file: With backup, the path of the old content.
  privatekey: The file of the key.
  csr: With return_content, the request.
differences:
  - "Outside Ansible content, another order of the names or of the parts of the subject is a difference."
  - A passphrase for a key that has none is no error. A request that is removed gets no backup. Ansible content gets a warning where that matters.
unsupported:
  privatekey_content: "Keys are read from files on the host, and stay there: use copy."
  version: Requests have only version 1.
examples: |
  - name: request for the web server
    openssl_csr:
      path: /etc/ssl/web.csr
      privatekey_path: /etc/ssl/private/web.key
      common_name: www.example.com
