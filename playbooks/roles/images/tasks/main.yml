- name: pull the base image
  docker_image:
    name: ${base_image}
    source: pull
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

- name: build the Jupyter image
  docker_image:
    name: ${jupyter_image}
    source: build
    build:
      template: jupyter/Dockerfile.ftl
  register: images_jupyter
