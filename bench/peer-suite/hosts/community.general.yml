packages: [apache2, bzip2, git, libapache2-mod-evasive, locales, python3-lxml, python3-passlib, python3-pip, unzip, xz-utils, zip]
