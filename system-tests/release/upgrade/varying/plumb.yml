# It ends the project here. Otherwise a prune would check the playbooks of the checkout around it.
keep_runs: 50
