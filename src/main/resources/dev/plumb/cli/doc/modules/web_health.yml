returns:
  sites: A list with the `port`, `name`, `path`, `program` and `answer` of each site. The answer is a status such as `"200"`, after the redirects among these sites, or `timeout`, `closed` or `unasked`.
examples: |
  - name: the web servers answer
    web_health:
      except: [8081]
