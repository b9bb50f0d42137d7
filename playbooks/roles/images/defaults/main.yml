# Variables of the role images with their defaults. Override them in inventory/group_vars/docker.yml or with -e.

# The base of both images (Debian or Ubuntu), its source (pull, or import from a root file system on the host), and for
# import the directory or tar file.
base_image: ubuntu:latest
base_image_source: pull
base_image_path: ''

# The password of container_user in the ssh image; if empty, password login is disabled. Keep it in a vault.
ssh_password: ''
