- hosts: all
  vars: {get: "curl -fksS --retry 5 --retry-all-errors --resolve example.com:443:127.0.0.1 -o /dev/null -w %{content_type} https://example.com"}
  tasks:
    - name: A browser gets a page
      shell: "{{ get }}/ | grep html"
    - name: The API answers
      shell: "{{ get }}/api/v3/site | grep json"
    - name: Another instance gets the actor
      shell: "{{ get }}/ -H 'Accept: application/activity+json' | grep json"
    - name: The proxies let a photo through
      shell: "head -c 3M /dev/zero | {{ get }}/pictrs/image -F 'images[]=@-'"
    - name: No header comes twice
      shell: "! {{ get }}/ -D - | cut -s -d: -f1 | sort -f | uniq -di | grep -vi -e set-cookie -e vary"
    - name: No container's port is public
      shell: "! ss -Hltnp | grep docker-proxy | grep -v ' 127.0.0.1:'"
      become: true
