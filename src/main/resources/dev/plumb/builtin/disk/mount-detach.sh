# title: umount

# include mount-shared.sh
detach "$1"
