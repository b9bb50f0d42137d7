- hosts: all
  tasks:
    - name: first page is served
      uri:
        url: http://127.0.0.1:8080/
        return_content: true
      register: page
      failed_when: '!page.content?contains("It works")'
