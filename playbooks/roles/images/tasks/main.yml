# In place of:
#     docker build -t ssh .
#     docker build -t jupyter .

- name: pull the base image
  docker_image:
    name: ${base_image}
    source: pull
    when_hosts_differ: ${bool(container_images_identical)?then("copy", "warn")}
  when: base_image_source == "pull"

# Imported on one host and copied to the others, so that all have the same image id.
- name: import the base image from a root file system
  docker_image:
    name: ${base_image}
    source: import
    import_path: ${base_image_path}
    import_changes:
      - 'CMD ["/bin/bash"]'
  when: base_image_source == "import"

- name: build the ssh image
  docker_image:
    name: ${ssh_image}
    source: build
    build:
      template: ssh/Dockerfile.ftl
      args:
        PASSWORD: ${ssh_password}
  register: images_ssh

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
