returns:
  path, filename: The file.
  mode, owner, group, uid, gid: Its permissions.
  backup_file: With backup, the path of the old content.
  csr: The file of the request.
  certificate: With return_content, the certificate.
  serial_number, notBefore, notAfter: Its number and its period.
differences:
  - A passphrase for a key that has none is no error. A certificate that is removed gets no backup. Ansible content gets a warning where that matters.
  - "With `ownca`, `privatekey_path` is ignored: the request has the public key."
unsupported:
  csr_content, privatekey_content, ownca_content, ownca_privatekey_content: "Keys and requests are read from files on the host, and stay there: use copy."
  provider=acme, acme_accountkey_path, acme_chain, acme_challenge_path, acme_directory: Run an ACME client with command.
  ignore_timestamps: Times apply to a new certificate. One that exists is replaced when it has expired, or with `force`.
  selfsigned_version, ownca_version: Certificates have version 3.
examples: |
  - name: sign a request with its own key
    x509_certificate:
      path: /etc/ssl/web.crt
      csr_path: /etc/ssl/web.csr
      provider: selfsigned
      privatekey_path: /etc/ssl/private/web.key
