word: Hello, wörld
blank:
count: 7
ratio: 2.0
letters: [b, a, C]
ports: {443: https, 80: http, "22": ssh}
users:
  - {name: ann, uid: 2, groups: [adm, dev], home: {path: /home/ann}}
  - {name: Bob, uid: 1, groups: [], shell: /bin/sh}
site: {host: example.org, url: "https://{{ site.host }}/", broken: "{{ missing }}", items: 3}
doubled: "{{ count * 2 }}"
needs_missing: "x{{ missing }}"
cycle: "{{ cycle }}"
optional: "{{ missing | default(omit) }}"
grown: "{% set _ = letters.append('d') %}{{ letters }}"
rule: count > 5
name_of_count: count
shell_text: ${HOME} <#x>
foreign: !unsafe "{{ count }}"
text_of_lines: "one\n\ntwo words\n"
app_a: {list: [1], map: {x: 1}}
app_b: {list: [2], map: {y: 2}}
result: {changed: true, failed: false, rc: 0}
