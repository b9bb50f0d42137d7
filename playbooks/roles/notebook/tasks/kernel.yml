- name: verify that a kernel can start
  notebook_kernel:
    only_with: ${cluster_mounts.files.target}
    uid: ${notebook_uid}
    files: ${notebook_dir}/files
  when: bool(notebook_keep_files)
