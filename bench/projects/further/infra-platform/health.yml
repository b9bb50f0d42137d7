- name: The sites answer from outside
  hosts: edge
  gather_facts: false
  vars:
    address: "{{ hostvars[inventory_hostname].ansible_host }}"
  tasks:
    - name: each site shows its page
      delegate_to: localhost
      uri:
        url: https://{{ address }}/
        headers: {Host: "{{ item.host }}.example.test"}
        validate_certs: false
        use_proxy: false
        return_content: true
        timeout: 3
      register: page
      until: page.status == 200 and item.text in page.content
      retries: 3
      delay: 2
      loop:
        - {host: www, text: Infrastructure}
        - {host: blog, text: Blog}
        - {host: status, text: Status}

    - name: HTTP leads to HTTPS
      delegate_to: localhost
      uri:
        url: http://{{ address }}/
        headers: {Host: example.test}
        follow_redirects: none
        status_code: 301
        use_proxy: false
        timeout: 3
