- shell: |
    set -e
    cd ${dir}
    mkdir named redirected
    echo payload | tee tool >tool-1.2.bin
    { echo "$(printf %064d 0)  other"; sha256sum -b ./tool; } >SUMS
    sha256sum --tag tool >TAGGED
- get_url: {url: "${url}/tool?Content-Encoding=gzip", dest: "${dir}/decoded", force: true}
  loop: [1, 2]
  register: decoded
- get_url: {url: "${url}/tool?Content-Encoding=gzip", dest: "${dir}/encoded", decompress: false}
- get_url: {url: "http://127.0.0.1:1/tool", dest: "${dir}/proxied"}
  environment: {HTTP_PROXY: "${url}", http_proxy: "", no_proxy: "", NO_PROXY: ""}
- get_url: {url: "${url}/tool", dest: "${dir}/direct", use_proxy: false}
  environment: {http_proxy: "http://127.0.0.1:1", no_proxy: ""}
- get_url: {url: "${url}/tool", dest: "${dir}/listed", checksum: "sha256:${url}/${item}"}
  loop: [SUMS, TAGGED]
  register: listed
- get_url: {url: "${url}/TAGGED", dest: "${dir}/unlisted", checksum: "sha256:${url}/SUMS"}
  register: unlisted
  ignore_errors: true
- get_url: {url: "${url}/tool?Content-Disposition=attachment;filename=%22../a%20b.bin%22", dest: "${dir}/named"}
  loop: [1, 2]
  register: named
- get_url: {url: "${url}/latest?Location=/tool-1.2.bin", dest: "${dir}/redirected/"}
- get_url: {url: "${url}/echo", dest: "${dir}/agent", http_agent: deploy/1}
- get_url: {url: "${url}/missing", dest: "${dir}/missing"}
  register: missing
  ignore_errors: true
- get_url: {url: "${url}/tool", dest: "${dir}/background"}
  async: 600
  poll: 0
  register: job
- async_status: {jid: "${job.ansible_job_id}"}
  register: finished
  until: finished.finished
  retries: 600
  delay: 1
- async_status: {jid: "${job.ansible_job_id}", mode: cleanup}
- assert:
    that:
      - decoded.results[0].status_code == 200 && !decoded.results[1].changed
      - "!listed.results[1].changed && unlisted.failed"
      - named.results[0].dest == dir + '/named/a b.bin' && !named.results[1].changed
      - missing.status_code == 404 && finished.changed
- shell: |
    set -ex
    cd ${dir}
    for file in decoded proxied direct listed 'named/a b.bin' redirected/tool-1.2.bin background; do cmp tool "$file"; done
    gzip -dc <encoded | cmp - tool
    grep deploy/1 agent
    test ! -e unlisted && test ! -e missing
