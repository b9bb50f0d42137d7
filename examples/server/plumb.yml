project: shop
inventory: hosts.yml
