- shell: |
    set -e
    cd ${dir}
    mkdir -p app/bin out part
    echo 1 >app/bin/run && echo x >app/bin/run.log && ln -s bin/run app/link && tar czf app.tgz app
    echo hello | gzip >tool.gz
- unarchive: {src: "${dir}/tool.gz", dest: "${dir}/out", remote_src: true}
  register: no_archive
  ignore_errors: true
- unarchive: {src: "${url}/tool.gz", dest: "${dir}/out", remote_src: true}
  register: no_archive_at_url
  ignore_errors: true
- unarchive: &from_url {src: "${url}/app.tgz", dest: "${dir}/out", remote_src: true, mode: "0750"}
  loop: [1, 2]
  register: twice
- name: each of these differences is repaired
  shell: chmod 777 ${dir}/out/app/bin/run
- {unarchive: *from_url, register: mode}
- shell: ln -sfn elsewhere ${dir}/out/app/link
- {unarchive: *from_url, register: link}
- shell: cd ${dir} && echo 2 >app/bin/run && tar czf app.tgz app
- unarchive: *from_url
- unarchive: {src: "${dir}/app.tgz", dest: "${dir}/part", remote_src: true, extra_opts: [--strip, "2", --wildcards, "*/run"]}
- archive: {path: ["${dir}/app", "${dir}/gone"], dest: "${dir}/packed.tgz", exclusion_patterns: ["*.log"]}
  register: packed
- assert:
    that:
      - no_archive.failed && no_archive_at_url.failed
      - twice.results[0].changed && !twice.results[1].changed && mode.changed && link.changed
      - packed.dest_state == 'incomplete' && packed.missing[0] == dir + '/gone' && packed.archived?size == 3
- shell: |
    set -ex
    cd ${dir}
    test "$(cat out/app/link) $(stat -c %a out/app/bin/run) $(ls part)" = '2 750 run'
    test "$(tar tf packed.tgz | xargs)" = 'app/ app/bin/ app/bin/run app/link'
