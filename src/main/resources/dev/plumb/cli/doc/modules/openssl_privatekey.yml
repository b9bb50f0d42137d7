returns:
  path, filename: The file.
  mode, owner, group, uid, gid: Its permissions.
  backup_file: With backup, the path of the old content.
  type, size, curve: The kind of key.
differences:
  - A key that cannot be read is not replaced without `force`.
unsupported:
  return_content: "Keys and requests are read from files on the host, and stay there: use copy and slurp."
  format, format_mismatch: "Keys are written in PKCS #8, and read in any format of openssl."
  type=DSA, type=X25519, type=X448: Current TLS does not sign with these keys.
examples: |
  - name: key of the web server
    openssl_privatekey:
      path: /etc/ssl/private/web.key
      type: ECC
      curve: secp256r1
