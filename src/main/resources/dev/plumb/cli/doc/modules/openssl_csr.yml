returns:
  path, filename: The file.
  mode, owner, group, uid, gid: Its permissions.
  backup_file: With backup, the path of the old content.
  privatekey: The file of the key.
unsupported:
  privatekey_content, return_content: "Keys and requests are read from files on the host, and stay there: use copy and slurp."
  subject, subject_ordered: Use common_name and the other arguments for the parts of the name.
  authority_cert_issuer, authority_cert_serial_number, authority_key_identifier, subject_key_identifier, crl_distribution_points: The authority sets these when it signs.
  version: Requests have only version 1.
examples: |
  - name: request for the web server
    openssl_csr:
      path: /etc/ssl/web.csr
      privatekey_path: /etc/ssl/private/web.key
      common_name: www.example.com
