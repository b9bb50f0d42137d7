- shell: |
    set -e
    cd ${dir}
    commit() { git -C "$1" -c user.name=a -c user.email=a@localhost commit -q --allow-empty -m "$2"; }
    git init -q -b main origin && echo a >origin/a && git -C origin add a && commit origin one
    git -C origin branch old && commit origin two && git -C origin branch prod
    git clone -q origin same && git clone -q -b old origin behind
    git clone -q -b prod origin work && commit work mine && git -C work checkout -q main
- name: another branch at the same commit
  git: {repo: "${dir}/origin", dest: "${dir}/same", version: prod}
- git: {repo: "${dir}/origin", dest: "${dir}/behind", version: HEAD}
- name: a branch with own commits is not reset
  git: {repo: "${dir}/origin", dest: "${dir}/work", version: prod}
  register: own
  ignore_errors: true
- git:
    repo: ${dir}/origin
    dest: ${dir}/options
    umask: "077"
    reference: ${dir}/same
    separate_git_dir: ${dir}/options.git
    archive: ${dir}/options.tar.gz
    archive_prefix: app/
  loop: [1, 2]
  register: options
- git: {repo: "${dir}/origin", dest: "${dir}/bare", bare: true}
  loop: [1, 2]
  register: bare
- command: git -C ${dir}/origin tag v1
- git: {repo: "${dir}/origin", dest: "${dir}/bare", bare: true}
- git: {repo: "${dir}/origin", dest: "${dir}/unsigned", verify_commit: true}
  register: unsigned
  ignore_errors: true
- git: {repo: "${dir}/origin", dest: "${dir}/none", clone: false, update: false}
  register: asked
- shell: |
    set -e
    cd ${dir}
    git init -q -b main super && git -C super -c protocol.file.allow=always submodule -q add ../origin lib
    git -C super -c user.name=a -c user.email=a@localhost commit -q -m lib
    git -C origin -c user.name=a -c user.email=a@localhost commit -q --allow-empty -m three
- git: {repo: "${dir}/super", dest: "${dir}/nested", recursive: "${item gt 1}", track_submodules: "${item gt 2}"}
  environment: {GIT_ALLOW_PROTOCOL: file}
  loop: [1, 2, 3, 4]
  register: nested
- assert:
    that:
      - own.failed && unsigned.failed && asked.after == options.results[0].after
      - "!options.results[1].changed && !bare.results[1].changed"
      - nested.results[1].changed && nested.results[2].changed && !nested.results[3].changed
- shell: |
    set -ex
    cd ${dir}
    test "$(git -C same branch --show-current) $(git -C behind branch --show-current)" = 'prod main'
    test "$(git -C work log -1 --format=%s prod) $(git -C nested/lib log -1 --format=%s)" = 'mine three'
    test "$(stat -c %a options/a)" = 600 && test -f options/.git && test -s options.git/objects/info/alternates
    tar tf options.tar.gz | grep -x app/a
    test "$(git -C bare tag)" = v1 && test ! -e unsigned/a && test ! -e none
- command: git -C ${dir}/origin update-ref refs/pull/7/head old
- git: {repo: "${dir}/origin", dest: "${dir}/${item.dest}", refspec: "${item.refspec}", version: "${item.version}"}
  loop:
    - {dest: same, refspec: refs/pull/7/head, version: FETCH_HEAD}
    - {dest: pull, refspec: "+refs/pull/*:refs/heads/pr/*", version: pr/7/head}
- shell: cd ${dir} && test "$(git -C same log -1 --format=%s) $(git -C pull log -1 --format=%s)" = 'one one'
