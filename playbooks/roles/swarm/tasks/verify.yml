# A request, because docker accepts connections to a published port even if nothing is behind it. /api needs no token.
- name: wait for the notebook behind the proxy
  uri:
    url: http://127.0.0.1:${http_proxy_port}/api
    timeout: 10
  environment:
    no_proxy: 127.0.0.1
  register: swarm_answer
  until: (swarm_answer.status!0) == 200
  retries: 60
  delay: 2
