- shell: |
    cd ${dir}
    printf '\357\273\277[main]\na = 1\n' >bom.ini
    printf '\357\273\277a=1\n' | tee bom.line >bom.replace
    cp bom.line bom.removed
    printf '\357\273\277x\n' >bom.block
    printf 'caf\351=1\n' >latin
    printf '\377\376a\0=\0001\0\n\0' >wide
    printf '[ peer ]\nkey = a\n[peer]\nkey = b\nip = 1\nip = 2\n' >peers.ini
    printf 'a\nb\n' | tee block lines >plain
- ini_file: {path: "${dir}/bom.ini", section: main, option: a, value: "2"}
  register: ini
- lineinfile: {path: "${dir}/bom.line", regexp: ^a=, line: a=2}
- replace: {path: "${dir}/bom.replace", regexp: ^a=1, replace: a=2}
  register: replaced
- replace: {path: "${dir}/bom.removed", regexp: '^\ufeff'}
- blockinfile: {path: "${dir}/bom.block", block: y, marker: "{mark}", insertbefore: BOF}
- lineinfile: {path: "${dir}/latin", regexp: ^café=, line: café=2, encoding: latin-1}
- lineinfile: {path: "${dir}/wide", regexp: ^a=, line: a=2}
- name: a character that the encoding lacks
  lineinfile: {path: "${dir}/latin", line: €, encoding: latin-1}
  register: euro
  ignore_errors: true
- ini_file: {path: "${dir}/peers.ini", section: peer, section_has_values: [{option: key, value: b}], option: ip, value: "1", state: absent, exclusive: false}
- ini_file: {path: "${dir}/peers.ini", section: peer, option: key, values: [z], exclusive: false}
- ini_file: {path: "${dir}/peers.ini", section: peer, section_has_values: [{option: key, value: c}], option: ip, value: "3"}
- blockinfile: {path: "${dir}/block", block: x, marker: "{mark}", insertafter: ^a, prepend_newline: true, append_newline: true}
  loop: [1, 2]
- blockinfile: {path: "${dir}/plain", block: x, marker: "--"}
  loop: [1, 2]
- lineinfile: {path: "${dir}/lines", regexp: ^a, line: "a1\na2\n"}
  loop: [1, 2]
- assert:
    that: [ini.msg == 'option changed', replaced.rc == 0, euro.failed]
- shell: |
    set -ex
    cd ${dir}
    printf '\357\273\277[main]\na = 2\n' | cmp - bom.ini
    printf '\357\273\277a=2\n' | cmp - bom.line
    cmp bom.line bom.replace
    echo a=1 | cmp - bom.removed
    printf '\357\273\277BEGIN\ny\nEND\nx\n' | cmp - bom.block
    printf 'caf\351=2\n' | cmp - latin
    printf '\377\376a\0=\0002\0\n\0' | cmp - wide
    printf '[ peer ]\nkey = a\nkey = z\n[peer]\nkey = b\nip = 2\n[peer]\nkey = c\nip = 3\n' | cmp - peers.ini
    printf 'a\n\nBEGIN\nx\nEND\n\nb\n' | cmp - block
    printf 'a\nb\n--\nx\n--\n' | cmp - plain
    printf 'a1\na2\nb\n' | cmp - lines
