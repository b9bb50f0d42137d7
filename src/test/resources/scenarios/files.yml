- shell: cd ${dir} && mkdir -p shared/sub && chmod 1777 shared shared/sub && echo a >f && echo b >g && chmod 600 g
- name: an existing destination keeps its mode
  copy: {src: tree/, dest: "${dir}/shared/", directory_mode: "0750"}
- copy: {src: tree/sub/a, dest: "${dir}/new/deep/", directory_mode: "0750"}
- copy: {dest: "${dir}/a.json", content: {debug: true, names: [é, 1]}}
- copy: {dest: "${dir}/sum", content: "a\n", checksum: 3f786850e387550fdab836ed7e6dc881de23001b, validate: "test -s %s"}
  register: copied
- copy: {dest: "${dir}/sum", content: other, checksum: 3f786850e387550fdab836ed7e6dc881de23001b}
  register: mismatch
  ignore_errors: true
- file: {path: "${dir}/f", modification_time: "202001021530.45", access_time: "2019-12-31", access_time_format: "%Y-%m-%d"}
  loop: [1, 2]
  register: times
- file: {path: "${dir}/touched", state: touch, modification_time: "202001021530.45"}
- shell: |
    set -ex
    cd ${dir}
    test "$(stat -c %a shared shared/sub new new/deep | xargs)" = '1777 750 755 755'
    test "$(cat shared/sub/a a.json sum | tr -d '\n')" = 'a{"debug": true, "names": ["\u00e9", 1]}a'
    test "$(stat -c '%.19y %.10x' f)" = '2020-01-02 15:30:45 2019-12-31'
    test "$(stat -c %.19y touched)" = '2020-01-02 15:30:45'
- stat: {path: "${dir}/f", get_md5: true, get_mime: true, get_attributes: true}
  register: file
- find: {paths: ["${dir}", "${dir}/missing"], mode: u=rw, get_checksum: true, checksum_algorithm: md5}
  register: private
- find: {paths: "${dir}", mode: "0044", exact_mode: false, limit: 2}
  register: readable
- shell: printf '\377\376o\0k\0\n\0' >${dir}/wide
- find: {paths: "${dir}", contains: ok, encoding: utf-16}
  register: wide
- copy: {dest: "${dir}/log", content: "starting\nport 8080 ready\n"}
- wait_for: {path: "${dir}/log", search_regex: 'port (?P<the_port>\d+) (\w+)'}
  register: waited
- name: no connection is in this state
  wait_for: {port: "${url?keep_after_last(':')}", state: drained, active_connection_states: [SYN_SENT], exclude_hosts: [127.0.0.1], timeout: 5}
- assert:
    that:
      - mismatch.failed
      - copied.md5sum == '60b725f10c9c85c70d97880dfe8191b3' && file.stat.md5 == copied.md5sum
      - times.results[0].changed && !times.results[1].changed
      - file.stat.mimetype?? && file.stat.attributes?? && file.stat.block_size > 0
      - private.matched == 1 && private.files[0].checksum == '3b5d5c3712955042212316173ccf37be' && !private.files[0].rgrp
      - private.skipped_paths?keys?join('') == dir + '/missing'
      - readable.matched == 2 && wide.matched == 1
      - waited.match_groups?join(' ') == '8080 ready' && waited.match_groupdict.the_port == '8080'
- file: {src: "${dir}/f", dest: "${dir}/new/", state: hard}
  loop: [1, 2]
- shell: mkdir ${dir}/.plumb-new.cut
- name: what an interrupted run left is removed
  file: {path: "${dir}/cut/a/b", state: directory, mode: "2750"}
- assemble: {src: tree/sub, dest: "${dir}/joined", remote_src: false}
- assemble: {src: tree/sub, dest: /nonexistent/joined, remote_src: false}
  when: false
- shell: |
    set -ex
    cd ${dir}
    test f -ef new/f && test ! -e .plumb-new.cut && test "$(cat joined)" = a
    test "$(stat -c %a cut cut/a cut/a/b | xargs)" = '2750 2750 2750'
