examples: |
  - name: a web server
    docker_container:
      name: web
      image: nginx:1.27
      published_ports: ["8080:80"]
      volumes: ["/srv/www:/usr/share/nginx/html:ro"]
      restart_policy: unless-stopped
