returns:
  ansible_facts: The variables.
notes:
  - Outside Ansible content, the string `true` or `false` from a template, from `-e` or from `NAME=VALUE` becomes a boolean, because `<#if>` yields only strings. `"true"` in quotes stays a string.
examples: |
  - name: use a variable in later tasks
    set_fact:
      release_dir: /srv/app/releases/${version}
