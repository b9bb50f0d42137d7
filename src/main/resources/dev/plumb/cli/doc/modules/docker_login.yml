returns:
  login_result.serveraddress, login_result.username: The login.
differences:
  - A check tries a new password only in Ansible content, and only if the host has curl.
  - The registry is not asked if Docker has the same user and password.
unsupported:
  tls_hostname: The program docker verifies the name in `docker_host`.
examples: |
  - docker_login:
      username: deploy
      password: ${registry_password}
