# commit: f584098
# drift: runuser -u postgres -- dropdb shop
- hosts: all
  become: true
  vars:
    postgresql_version: 15
    postgresql_locale_parts: [C, UTF-8]
    postgresql_ctype_parts: [C, UTF-8]
    postgresql_default_release: bookworm-security
    postgresql_install_repository: false
    postgresql_databases: [{name: shop}]
  pre_tasks:
    # With this file, the role downloads no key.
    - file: {path: /usr/share/postgresql-common/pgdg, state: directory}
    - copy: {dest: /usr/share/postgresql-common/pgdg/apt.postgresql.org.gpg, content: "", force: false}
    - apt: {name: [acl, locales]}
  roles:
    - ANXS.postgresql
