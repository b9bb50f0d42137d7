web_package: nginx
