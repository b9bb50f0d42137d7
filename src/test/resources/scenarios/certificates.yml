- shell: |
    cd ${dir}
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -passout pass:hunter22 -keyout key -out crt -days 10 \
      -subj /O=Example/CN=web -addext 'subjectAltName=DNS:web,IP:2001:db8::1' -addext extendedKeyUsage=serverAuth \
      -addext keyUsage=critical,digitalSignature,keyCertSign &&
      openssl x509 -in crt -noout -fingerprint -sha256 | tr A-F a-f
  register: made
- x509_certificate_info: {path: "${dir}/crt", valid_at: {soon: +1w, later: +1w4d, past: 20200101000000Z}}
  register: crt
- openssl_privatekey_info: {path: "${dir}/key", passphrase: hunter22, check_consistency: true}
  register: key
- openssl_privatekey_info: {path: "${dir}/key"}
  register: locked
  ignore_errors: true
- x509_certificate_info: {path: "${dir}/key"}
  register: no_certificate
  ignore_errors: true
- assert:
    that:
      - crt.subject.commonName == 'web' && crt.issuer_ordered[0]?join('=') == 'organizationName=Example'
      - crt.subject_alt_name?join(' ') == 'DNS:web IP:2001:db8::1'
      - crt.key_usage?join(',') == 'Certificate Sign,Digital Signature' && crt.key_usage_critical
      - crt.extended_key_usage[0] == 'TLS Web Server Authentication' && crt.basic_constraints[0] == 'CA:TRUE'
      - crt.valid_at.soon && !crt.valid_at.later && !crt.valid_at.past && !crt.expired
      - made.stdout?ends_with(crt.fingerprints.sha256) && crt.signature_algorithm == 'ecdsa-with-SHA256'
      - key.type == 'ECC' && key.public_data.curve == 'secp256r1' && key.key_is_consistent
      - key.public_key == crt.public_key && key.public_data.x == crt.public_key_data.x
      - locked.failed && !locked.can_parse_key && no_certificate.failed
- openssl_csr:
    path: ${dir}/csr
    privatekey_path: ${dir}/key
    privatekey_passphrase: hunter22
    commonName: web
    subject_alt_name_critical: true
    ocsp_must_staple: true
    create_subject_key_identifier: true
    name_constraints_permitted: ["DNS:.example.com"]
- x509_certificate: {path: "${dir}/own", csr_path: "${dir}/csr", provider: selfsigned, privatekey_path: "${dir}/key", privatekey_passphrase: hunter22}
- x509_certificate_info: {path: "${dir}/own"}
  register: own
- assert:
    that: own.subject_alt_name_critical && own.ocsp_must_staple && own.extensions_by_oid['2.5.29.30']??
