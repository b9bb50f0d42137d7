# These characters need no quoting in JSON or in a file of curl.
- name: require the secret of Mesos
  assert:
    that: (mesos_secret!"")?string?matches(r"[A-Za-z0-9_.+/=-]{16,}")?then(true, false)
    fail_msg: >-
      mesos_authentication needs mesos_secret: at least 16 letters, digits or characters of _.+/=-. To generate one, run:
      openssl rand -hex 32
