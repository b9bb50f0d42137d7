notebook_versions_days: 30
notebook_history_size: 2048
notebook_patience: 180
notebook_url: http://127.0.0.1:${http_proxy_port}${cluster_notebook_path}
notebook_run_command: plumb run ${inventory_hostname} -a
teardown_notebooks: false
