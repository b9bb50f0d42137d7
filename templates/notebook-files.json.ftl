{
  "host": "${inventory_hostname?json_string}",
  "addresses": {<#list groups.docker?sort as host>"${host?json_string}": "${cluster_addresses[host]?json_string}"<#sep>, </#list>},
  "port": ${int(notebook_sync_port)},
  "directory": "${notebook_dir?json_string}",
  "home": "${cluster_notebook_home?json_string}",
  "secret_file": "${notebook_secret_file?json_string}",
  "days": ${int(notebook_versions_days)},
  "megabytes": ${int(notebook_history_size)}
}
