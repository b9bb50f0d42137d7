returns:
  subject, subject_ordered, issuer, issuer_ordered: The names, as mappings and as lists of pairs.
  not_before, not_after: The period of validity, such as 20301231235959Z.
  expired, valid_at: Whether it has ended by the clock of the host, and the answers for the argument valid_at.
  version, serial_number, signature_algorithm, fingerprints: Of the certificate.
  subject_alt_name, key_usage, extended_key_usage, basic_constraints, ocsp_must_staple: The extensions; null if missing.
  subject_alt_name_critical, key_usage_critical, extended_key_usage_critical, basic_constraints_critical, ocsp_must_staple_critical: Whether they are critical.
  subject_key_identifier, authority_key_identifier, authority_cert_issuer, authority_cert_serial_number: What identifies its key and the issuer's key.
  ocsp_uri, issuer_uri: The URLs of the responder and of the issuer's certificate.
  extensions_by_oid, extensions_by_oid.critical, extensions_by_oid.value: All extensions, each with its value in Base64.
  public_key, public_key_type, public_key_fingerprints, public_key_data: The public key, as openssl_privatekey_info reports it.
  public_key_data.size, public_key_data.modulus, public_key_data.exponent: Of an RSA key.
  public_key_data.curve, public_key_data.exponent_size, public_key_data.x, public_key_data.y: Of an ECC key.
  public_key_data.p, public_key_data.q, public_key_data.g: Of a DSA key, which has size and y too.
differences:
  - The fingerprints lack BLAKE2 and SHAKE.
  - Rare attributes and algorithms are reported by their object identifiers.
  - "`name_encoding` applies to DNS names only."
examples: |
  - name: is the certificate valid for another month?
    x509_certificate_info:
      path: /etc/ssl/web.crt
      valid_at: {next_month: +30d}
    register: certificate
