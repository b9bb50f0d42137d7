# Right before the notebook may be replaced or moved.
- import_tasks: rescue.yml
  vars: {notebook_is_replaced: true}
