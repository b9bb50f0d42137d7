- shell: |
    set -e
    cd ${dir}
    mkdir open inheriting && chmod 1777 open
    for file in line copied narrowed on-host open/line open/copied; do
      echo a >$file && chmod 600 $file && setfacl -m u:4711:rw $file
    done
    echo a >inheriting/plain && setfacl -d -m u:4711:rw inheriting
- lineinfile: {path: "${dir}/${item}", line: b}
  loop: [line, open/line, inheriting/plain]
- copy: {dest: "${dir}/${item}", content: b}
  loop: [copied, open/copied]
- copy: {dest: "${dir}/narrowed", content: b, mode: "0640"}
- copy: {src: "${dir}/line", dest: "${dir}/on-host", remote_src: true}
- shell: |
    set -ex
    cd ${dir}
    for file in line copied on-host open/line open/copied; do
      test "$(getfacl -cnE $file | xargs)" = 'user::rw- user:4711:rw- group::--- mask::rw- other::---'
    done
    test "$(getfacl -cnE narrowed | xargs)" = 'user::rw- user:4711:rw- group::--- mask::r-- other::---'
    test -z "$(getfacl -s inheriting/plain)"
- acl: {path: "${dir}/narrowed", entry: "user:4712:rwx", state: present, recalculate_mask: no_mask}
- shell: getfacl ${dir}/narrowed | grep -x mask::r--
