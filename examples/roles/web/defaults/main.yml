web_root: /srv/www
web_port: 8080
web_title: It works
