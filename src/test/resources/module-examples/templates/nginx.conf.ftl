pid /run/nginx.pid;
events {}
http { server { listen 80; } }
