returns:
  status: The status of the response; -1 without one. Each header is a key too, such as `content_type`.
  url, redirected: The last URL, and whether a redirect led to it.
  content: With return_content, the body.
  json: The body, if it is JSON.
  cookies, cookies_string: The cookies of all responses, as a mapping and as the value of a header Cookie.
  path: With dest, the stored file.
  elapsed: The seconds that the task took.
  msg: The outcome in words.
differences:
  - The host needs curl.
  - GET and HEAD are sent in a check too, unless the task has `dest`, `creates` or `removes`. Other requests count as changes.
  - HEAD is sent without a body.
  - "`force_basic_auth` is true by default."
  - With `dest`, each run downloads the file; to keep an existing one, set `creates`.
  - "`unredirected_headers` can name only Authorization and Cookie."
examples: |
  - name: wait until the application is healthy
    uri:
      url: http://127.0.0.1:8080/health
    register: health
    until: health.status == 200
    retries: 30
    delay: 2

  - name: upload a file in a session
    uri:
      url: https://example.com/api/plugins
      method: POST
      headers: {Cookie: "${login.cookies_string}"}
      body_format: form-multipart
      body:
        plugin: {filename: plugin.zip, mime_type: application/zip}
      status_code: 201
