app_packages: [coreutils]
app_program: id
