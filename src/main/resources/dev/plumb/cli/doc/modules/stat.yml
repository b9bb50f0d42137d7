examples: |
  - name: does a file exist?
    stat:
      path: /etc/app/disabled
    register: disabled
