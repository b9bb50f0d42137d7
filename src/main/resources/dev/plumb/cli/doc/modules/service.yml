examples: |
  - name: start now and at every boot
    service:
      name: nginx
      state: started
      enabled: true

  - name: reload, usually as a handler
    service:
      name: nginx
      state: reloaded
