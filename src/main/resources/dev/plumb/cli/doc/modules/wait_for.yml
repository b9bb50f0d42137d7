examples: |
  - name: wait until a port accepts connections
    wait_for:
      port: 5432
      timeout: 60
