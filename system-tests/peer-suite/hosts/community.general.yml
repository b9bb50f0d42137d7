packages: [bzip2, git, locales, python3-lxml, python3-passlib, python3-pip, unzip, xz-utils, zip]
