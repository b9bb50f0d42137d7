packages: [openssl, python3-bcrypt, python3-cryptography, python3-idna, python3-pip]
variables:
  bcrypt_version: {stdout: "3.2.2"}
  cryptography_version: "38.0.4"
  default_rsa_key_size: 1024
  default_rsa_key_size_certificates: 2048
  openssh_supports_dsa: true
  openssh_version: "9.2"
  openssl_binary: openssl
  openssl_version: "3.0"
