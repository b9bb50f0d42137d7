returns:
  login_result.serveraddress, login_result.username: The login.
differences:
  - A check does not contact the registry, so it does not notice a wrong password.
  - The registry is not asked if Docker has the same user and password.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
examples: |
  - docker_login:
      username: deploy
      password: ${registry_password}
