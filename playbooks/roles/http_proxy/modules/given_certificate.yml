doc: Writes a certificate and its key to one file, if they belong together.
args:
  path: {type: path, doc: The file., example: /etc/http-proxy/server.pem}
  certificate: {doc: "The certificate in PEM format, followed by its intermediates.", example: TEXT}
  key: {type: secret, doc: The unencrypted key in PEM format., example: TEXT}
vars:
  text: "${certificate}\n${key}\n"
probes:
  differs: {command: [cmp, -s, '-', "${path}"], input: "${text}", read: status, statuses: [0, 1, 2]}
  present: {command: [openssl, x509, -noout, -serial, -in, "${path}"], statuses: [0, 1], missing: no certificate}
  given: {command: [openssl, x509, -noout, -serial], input: "${certificate}\n", statuses: [0, 1], missing: no certificate}
  end: {command: [openssl, x509, -noout, -checkend, '1209600'], input: "${certificate}\n", statuses: [0, 1]}
expects:
  - that: '!end?contains("will expire")'
    message: The proxy's certificate has ended, or ends within 14 days. Renew the file of http_proxy_tls_certificate, and apply.
properties:
  content:
    now: present + (differs != 0 && present == given)?then(", with another key or chain", "")
    wanted: given
    steps: [{script: [given_certificate.sh, "${path}"], input: "${text}"}]
footprint:
  - writes: ${path}
