- shell: cd ${dir} && mkdir from to && echo a >'from/a b' && touch from/left.log to/old
- name: the host copies its own files, also with a quiet rsync
  synchronize: {src: "${dir}/from/", dest: "${dir}/to", delete: true, rsync_opts: [-q, "--exclude=*.log", --chmod=F600]}
  delegate_to: ${inventory_hostname}
  loop: [1, 2]
  register: copied
- synchronize: {src: "${dir}/to/a b", dest: "${dir}/from/linked/", link_dest: ["${dir}/to"], times: true, remote_src: true}
  loop: [1, 2]
  register: linked
- assert:
    that:
      - copied.results[0].changed && !copied.results[1].changed
      - linked.results[0].changed && !linked.results[1].changed
- shell: cd ${dir}/to && test "$(stat -c '%n %a %h' *)" = 'a b 600 2'
