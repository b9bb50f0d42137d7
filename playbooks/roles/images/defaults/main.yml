base_image: ubuntu:latest
base_image_source: pull
base_image_path: ''
ssh_password: ''

# For example [{name: "redis:7"}, {name: "report:latest", build: {template: report/Dockerfile.ftl}}, {name: "app:latest", build: {path: app}}].
container_images: []
container_images_identical: true
