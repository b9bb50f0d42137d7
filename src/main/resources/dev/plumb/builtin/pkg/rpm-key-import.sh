# title: rpm --import
# Imports the copy that has been verified; a second download could differ.

# include rpm-key-id.sh
rpm --import "$gpg_home/key"
