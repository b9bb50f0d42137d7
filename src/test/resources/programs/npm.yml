- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [npm], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /srv/npm/app
        echo '{"dependencies": {"ms": "^2.0.0"}, "devDependencies": {"semver": "7"}}' >/srv/npm/app/package.json
    - tags: create
      block:
        - npm: {path: /srv/npm/app, production: true}
        - npm: {path: /srv/npm/new, name: ms@2.1.2}
        - npm: {global: true, name: ms, version: '^2.0'}
    - tags: created
      shell: |
        set -ex
        test "$(ls /srv/npm/app/node_modules)" = ms
        grep 2.1.2 /srv/npm/new/node_modules/ms/package.json
    - tags: remove
      block:
        - npm: {path: /srv/npm/new, name: ms, state: absent}
        - npm: {global: true, name: ms, state: absent}
    - tags: clean
      shell: |
        rm -r /srv/npm
