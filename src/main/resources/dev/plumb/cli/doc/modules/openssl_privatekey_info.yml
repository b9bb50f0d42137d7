returns:
  can_load_key, can_parse_key: Whether the key exists, and whether openssl can read it.
  key_is_consistent: With check_consistency, whether its parts match.
  type: RSA, DSA, ECC, Ed25519, Ed448, X25519 or X448.
  public_key, public_key_fingerprints: The public key in PEM format, and its digests by name.
  public_data: The numbers of the public key.
  public_data.size, public_data.modulus, public_data.exponent: Of an RSA key.
  public_data.curve, public_data.exponent_size, public_data.x, public_data.y: Of an ECC key.
  public_data.p, public_data.q, public_data.g: Of a DSA key, which has size and y too.
  private_data: "With return_private_key_data: p, q and exponent of an RSA key, x of a DSA key, multiplier of an ECC key."
differences:
  - The fingerprints lack BLAKE2 and SHAKE.
examples: |
  - name: read the public key
    openssl_privatekey_info:
      path: /etc/ssl/private/web.key
    register: key
