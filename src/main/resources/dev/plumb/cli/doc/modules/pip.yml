examples: |
  - name: requirements of an application
    pip:
      requirements: /srv/app/requirements.txt
      virtualenv: /srv/app/venv
