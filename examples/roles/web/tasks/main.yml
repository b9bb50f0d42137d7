- name: packages
  apt:
    name: [nginx-light]
    update_cache: true
    cache_valid_time: 3600

- name: account
  user:
    name: web
    system: true
    create_home: false
    shell: /usr/sbin/nologin

- name: web root
  file:
    path: ${web_root}
    state: directory
    owner: web
    group: web
    mode: "0755"

- name: first page
  template:
    src: index.html.ftl
    dest: ${web_root}/index.html
    owner: web
    group: web
    mode: "0644"

- name: site
  template:
    src: site.conf.ftl
    dest: /etc/nginx/sites-available/web
    mode: "0644"
  notify: reload nginx

- name: site enabled
  file:
    path: /etc/nginx/sites-enabled/web
    src: /etc/nginx/sites-available/web
    state: link
  notify: reload nginx

- name: default site disabled
  file:
    path: /etc/nginx/sites-enabled/default
    state: absent
  notify: reload nginx

- name: nginx running
  service:
    name: nginx
    state: started
    enabled: true
