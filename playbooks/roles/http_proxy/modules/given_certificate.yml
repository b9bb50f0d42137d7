doc: Writes a certificate and its key to one file, if they belong together.
args:
  path: {type: path, doc: The file., example: /etc/http-proxy/server.pem}
  certificate: {doc: "The certificate in PEM format, followed by its intermediates.", example: TEXT}
  key: {type: secret, doc: The unencrypted key in PEM format., example: TEXT}
vars:
  text: "${certificate}\n${key}\n"
  write: |
    # install the certificate in
    umask 077
    trap 'rm -f -- "$1.new"' EXIT
    cat >"$1.new" || exit
    public=$(openssl x509 -in "$1.new" -noout -pubkey 2>/dev/null) &&
      [ "$public" = "$(openssl pkey -in "$1.new" -passin pass: -pubout 2>/dev/null)" ] ||
      { echo "The key does not match the first certificate. Both must be in PEM format, and the key without a password." >&2; exit 1; }
    sync -- "$1.new" && mv -fT -- "$1.new" "$1"
probes:
  differs: {command: [cmp, -s, '-', "${path}"], input: "${text}", read: status, statuses: [0, 1, 2]}
  end: {command: [openssl, x509, -noout, -checkend, '1209600'], input: "${certificate}\n", statuses: [0, 1]}
expects:
  - that: '!end?contains("will expire")'
    message: The proxy's certificate has ended, or ends within 14 days. Renew the file of http_proxy_tls_certificate, and apply.
properties:
  content:
    now: (differs == 0)?then("as declared", "absent or different")
    wanted: '"as declared"'
    steps: [{run: [sh, -c, "${write}", sh, "${path}"], input: "${text}"}]
footprint:
  - writes: ${path}
