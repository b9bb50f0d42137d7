- name: pull the base image
  docker_image:
    name: ${base_image}
    source: pull
    when_hosts_differ: ${bool(container_images_identical)?then("copy", "warn")}
  when: base_image_source == "pull"
  register: images_pulled

# Imported on one host and copied to the others, so that all have the same image id.
- name: import the base image from a root file system
  docker_image:
    name: ${base_image}
    source: import
    import_path: ${base_image_path}
    import_changes:
      - 'CMD ["/bin/bash"]'
  when: base_image_source == "import"
  register: images_imported
