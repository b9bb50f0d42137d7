- shell: cd ${dir} && mkdir into && echo payload >file
- uri: {url: "${url}/login?Set-Cookie=sid=abc;Path=/&Location=/file%3FSet-Cookie=b=2"}
  register: login
- uri: {url: "${url}/file?Content-Encoding=gzip", return_content: true}
  register: decoded
- uri: {url: "http://127.0.0.1:1/file"}
  environment: {HTTP_PROXY: "${url}", http_proxy: "", no_proxy: "", NO_PROXY: ""}
- uri: {url: "${url}/file", dest: "${dir}/stored", creates: "${dir}/stored", mode: "0600"}
  loop: [1, 2]
  register: stored
- uri: {url: "${url}/file", dest: "${dir}/into"}
  register: into
- uri: {url: "${url}/missing", dest: "${dir}/missing"}
  register: missing
  ignore_errors: true
- uri: {url: "${url}/missing", method: DELETE, removes: "${dir}/missing"}
- uri: {url: "${url}/echo", method: PUT, src: upload.bin, dest: "${dir}/uploaded"}
- uri: {url: "${url}/echo", method: PROPFIND, src: "${dir}/file", remote_src: true, return_content: true, follow_redirects: no}
  register: sent
- uri:
    url: ${url}/echo
    method: POST
    body_format: form-multipart
    body:
      plain: "@text"
      local: {filename: tree/sub/a, mime_type: text/x-a}
      inline: {filename: b.txt, content: second}
    return_content: true
  register: form
- assert:
    that:
      - login.cookies_string == 'sid=abc; b=2' && login.cookies.sid == 'abc' && login.elapsed??
      - decoded.content == 'payload\n'
      - stored.results[0].changed && stored.results[0].status == 200 && !stored.results[1].changed
      - into.path == dir + '/into/file' && missing.status == 404
      - sent.content?starts_with('PROPFIND') && sent.content?ends_with('payload\n')
      - form.content?contains('name="plain"\r\n\r\n@text')
      - "form.content?contains('filename=\"a\"\\r\\nContent-Type: text/x-a\\r\\n\\r\\na\\n')"
      - form.content?contains('filename="b.txt"') && form.content?contains('second')
- shell: |
    set -ex
    cd ${dir}
    cmp file stored && cmp file into/file && test "$(stat -c %a stored)" = 600 && test ! -e missing
    tail -c 4 uploaded | cmp - ../upload.bin
