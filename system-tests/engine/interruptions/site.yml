# A service with three files of settings. The release "new" has a port that it cannot open, so it dies two seconds after its start.
- hosts: all
  gather_facts: false
  vars_files: [release.yml]
  tasks:
    - name: directory
      file: {path: /srv/app/site, state: directory, mode: "0755"}
    - name: page
      copy: {dest: /srv/app/site/index.html, content: "${release}\n", mode: "0644"}
    - name: a slow task between the files
      command: sleep 0.7
      changed_when: false
    - name: port
      copy: {dest: /srv/app/environment, content: "PORT=${port}\n", mode: "0644"}
      notify: restart app
    - name: unit
      copy:
        dest: /etc/systemd/system/app.service
        content: |
          [Unit]
          Description=release ${release}
          [Service]
          User=nobody
          EnvironmentFile=/srv/app/environment
          ExecStartPre=+/bin/touch /run/app-started
          ExecStart=/bin/sh -c 'sleep 2; exec python3 -m http.server -b 127.0.0.1 -d /srv/app/site $PORT'
        mode: "0644"
      notify: restart app
    - name: running
      service: {name: app, state: started}
    - name: a slow task before the handler
      command: sleep 0.7
      changed_when: false
  handlers:
    - name: restart app
      service: {name: app, state: restarted}
