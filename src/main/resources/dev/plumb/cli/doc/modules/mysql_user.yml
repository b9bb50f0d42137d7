returns:
  user: The name.
differences:
  - "`plugin_auth_string` is compared for mysql_native_password, caching_sha2_password and pam. For other plugins it is set when the plugin changes."
  - A task that changes the password of its own login user logs in with the new one if the old one fails, so it can run again.
unsupported:
  attributes, salt: Only MySQL 8 has them; plumb compares a hash with its stored salt.
  update_password=on_new_username: Give each account its password, or its hash with `encrypted`.
examples: |
  - name: a user with all rights on one database
    mysql_user:
      name: app
      password: ${db_password}
      priv: "app.*:ALL"
