# In place of:
#     docker build -t ssh .
#     docker build -t jupyter .

- import_tasks: base.yml
  when: "!images_begun??"

- name: build the ssh image
  docker_image:
    name: ${ssh_image}
    source: build
    build:
      template: ssh/Dockerfile.ftl
      args:
        PASSWORD: ${ssh_password}
  register: images_ssh

# If that build has failed, the next one repeats its last step, and reports the cause.
- when: "!ansible_check_mode && (images_job.ansible_job_id)??"
  block:
    - name: wait for the build of the Jupyter image
      async_status: {jid: "${images_job.ansible_job_id}"}
      register: images_job_status
      until: bool(images_job_status.finished!true)
      retries: 1800
      delay: 1
      changed_when: false
      failed_when: false

    - name: forget that build's output
      async_status: {jid: "${images_job.ansible_job_id}", mode: cleanup}
      changed_when: false
      failed_when: false

- name: build the Jupyter image
  docker_image:
    name: ${jupyter_image}
    source: build
    build:
      template: jupyter/Dockerfile.ftl
  register: images_jupyter

- name: provide the further images
  docker_image:
    name: ${item.name}
    source: ${(item.build??)?then("build", "pull")}
    build: ${item.build!omit}
    when_hosts_differ: ${bool(container_images_identical)?then("copy", "warn")}
  loop: ${container_images}
  loop_control: {label: "${item.name}"}

# An image that only some hosts get is a copy of the one in use.
- name: note the images that would be replaced
  set_fact:
    images_rebuilt: >-
      ${dict2items({"images_jupyter": jupyter_image, "images_ssh": ssh_image})
      ?filter(image -> !ansible_play_hosts?map(host -> (hostvars[host][image.key].changed)!false)?seq_contains(false))?map(image -> image.value)}
