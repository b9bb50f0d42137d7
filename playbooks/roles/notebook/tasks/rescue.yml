- name: copy the work out of a notebook that has it in its container
  notebook_rescue:
    home: ${cluster_notebook_home}
    address: ${jupyter_address!"none"}
    dir: ${notebook_dir}
    freeze: ${notebook_is_replaced!false}
