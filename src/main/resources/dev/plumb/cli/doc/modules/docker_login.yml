differences:
  - The registry is not asked if Docker has the same user and password.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
  login_result: This key is not returned.
examples: |
  - docker_login:
      username: deploy
      password: ${registry_password}
