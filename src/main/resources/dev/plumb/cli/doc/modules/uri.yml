examples: |
  - name: wait until the application is healthy
    uri:
      url: http://127.0.0.1:8080/health
    register: health
    until: health.status == 200
    retries: 30
    delay: 2
