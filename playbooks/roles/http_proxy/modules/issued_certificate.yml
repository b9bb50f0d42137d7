doc: Issues and renews a server's certificate with the cluster's CA.
args:
  secret_file: {type: path, doc: The file with the 64 hexadecimal digits of the CA's key., example: /etc/plumb-cluster/proxy-ca-secret}
  ca: {type: path, doc: The file of the CA's certificate., example: /etc/http-proxy/ca.crt}
  path: {type: path, doc: The file of the server's key and certificate., example: /etc/http-proxy/server.pem}
  names: {type: list, doc: The server's names and addresses., example: "[localhost, 127.0.0.1]"}
  days: {type: int, doc: How long a new certificate is valid., example: 730}
  renew_days: {type: int, doc: How long before its end it is renewed., example: 90}
vars:
  alternatives: ${names?map(name -> name?matches("[0-9.]+|.*:.*")?then("IP:", "DNS:") + name)?join(",")}
  words: ["${secret_file}", "${ca}", "${path}", "${alternatives}"]
probes:
  found: {script: [issued_certificate.sh, state, "${words}", "${renew_days}"]}
requires:
  - that: days > renew_days
    message: A new certificate must be valid for more than the ${renew_days} days in which it is renewed. Raise http_proxy_tls_days.
properties:
  certificate:
    now: found
    wanted: '"valid"'
    steps: [{script: [issued_certificate.sh, issue, "${words}", "${days}"]}]
footprint:
  - reads: ${secret_file}
  - writes: ${ca}
  - writes: ${path}
