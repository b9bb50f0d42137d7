differences:
  - "Replacing a container is refused if the task has no `image`: the new one would have only what the task declares."
  - "With `state: present`, a container that replaces a running one is started; Ansible leaves it stopped."
  - Containers get the label `dev.plumb.container.fields`.
  - "`pull: true` pulls the image only in an apply."
examples: |
  - name: a web server
    docker_container:
      name: web
      image: nginx:1.27
      published_ports: ["8080:80"]
      volumes: ["/srv/www:/usr/share/nginx/html:ro"]
      restart_policy: unless-stopped
