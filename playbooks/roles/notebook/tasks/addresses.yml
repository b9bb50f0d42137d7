- name: show the notebook's addresses
  debug:
    msg: |-
      The notebook is at:
          <#list intersect(ansible_play_hosts, groups.proxy![]) as host>${bool(hostvars[host].http_proxy_tls!http_proxy_tls)?then("https", "http")}://${ipwrap(hostvars[host].ansible_host!host)}:${hostvars[host].http_proxy_port!http_proxy_port}${cluster_notebook_path}<#sep>  </#list>
      <#if bool(jupyter_authentication)>
      To print its token:
          ${notebook_run_command} 'cat ${cluster_token_file}'
      </#if>
      <#if bool(http_proxy_tls) && !http_proxy_tls_certificate?has_content>
      To print the certificate of the cluster's CA, which your browser must trust:
          ${notebook_run_command} 'cat ${cluster_proxy_ca}'
      </#if>
      <#if cluster_stand_ins?has_content>
      This lab runs stand-ins in place of ${cluster_stand_ins?join(" and ")}. For a cluster without any, on a second lab:
          plumb up --lab-name swarm -e stack=swarm
      </#if>
  run_once: true
  when: "!ansible_check_mode && intersect(ansible_play_hosts, groups.proxy![])?has_content"
