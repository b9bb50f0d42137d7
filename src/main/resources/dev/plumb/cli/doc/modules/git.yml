examples: |
  - name: check out a release
    git:
      repo: https://example.com/app.git
      dest: /srv/app
      version: v1.4.2
