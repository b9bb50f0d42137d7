project: released-shop
inventory: hosts.yml
keep_undo: 10
safe: true
