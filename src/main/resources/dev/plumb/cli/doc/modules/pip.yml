returns:
  name, version, requirements, virtualenv, state: As the task has them.
  cmd: The command for all packages of the task.
  stdout, stderr: What pip printed.
differences:
  - Outside Ansible content, a relative `virtualenv` beside `chdir` is an error. Write an absolute path, or one that begins with `~`.
  - Environment markers and extras are compared with pip 22.2 or newer. A check always reports a change for a URL, a path, and `-c` in a requirements file.
  - "`state: latest` with a limit that excludes the newest version, such as `<2`, needs pip 21.2 or newer. The task fails if pip passes over a version within the limit, such as one for a newer Python, or if the limit names a pre-release."
examples: |
  - name: requirements of an application
    pip:
      requirements: /srv/app/requirements.txt
      virtualenv: /srv/app/venv
