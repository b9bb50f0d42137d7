- name: show the notebook's addresses
  debug:
    msg: |-
      The notebook is at:
      <#list intersect(ansible_play_hosts, groups.proxy![]) as host>
          http://${ipwrap(hostvars[host].ansible_host!host)}:${hostvars[host].http_proxy_port!http_proxy_port}
      </#list>
      <#if bool(jupyter_authentication)>
      To print its token:
          ${notebook_run_command} 'cat ${cluster_token_file}'
      </#if>
  run_once: true
  when: "!ansible_check_mode && intersect(ansible_play_hosts, groups.proxy![])?has_content"
