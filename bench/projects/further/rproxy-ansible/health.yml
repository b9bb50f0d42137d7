- name: The sites answer from outside
  hosts: all
  gather_facts: false
  vars:
    address: "{{ hostvars[inventory_hostname].ansible_host }}"
  tasks:
    - name: each site shows its application
      delegate_to: localhost
      uri:
        url: https://{{ address }}/
        headers: {Host: "{{ item }}.example.test"}
        validate_certs: false
        use_proxy: false
        return_content: true
        timeout: 3
      register: page
      failed_when: page.status != 200 or item not in page.content
      loop: [cloud, media]

    - name: HTTP leads to HTTPS
      delegate_to: localhost
      uri:
        url: http://{{ address }}/
        headers: {Host: cloud.example.test}
        follow_redirects: none
        status_code: 301
        use_proxy: false
        timeout: 3
