# Variables of the role images with their defaults. Override them in the inventory or with -e.

# The base of both images (Debian or Ubuntu), its source (pull, or import from a root file system on the host), and for
# import the directory or tar file.
base_image: ubuntu:latest
base_image_source: pull
base_image_path: ''

# The password of container_user in the ssh image; if empty, password login is disabled. Keep it in a vault.
ssh_password: ''

# Further images, which every host of the group docker gets. One without "build" is pulled; `plumb doc docker_image` has the keys of build.
#
#     - {name: "redis:7"}
#     - {name: "report:latest", build: {template: report/Dockerfile.ftl}}    # in templates/
#     - {name: "app:latest", build: {path: app}}                             # in files/
container_images: []
# Whether a host gets the others' copy of a pulled image if its own differs, as in a new project. Otherwise each run warns of that.
container_images_identical: false
