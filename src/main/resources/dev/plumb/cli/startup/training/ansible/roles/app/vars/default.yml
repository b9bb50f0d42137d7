app_packages: [coreutils]
