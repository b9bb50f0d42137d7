# Prints the groups of this login, those that a new one would get, the time, and then the time of the last change of
# each file that decides whether the user can log in, and with which rights and variables.
id -G && id -G "$(id -un)" && date +%s || exit
# The directory shows that a file was removed. The home itself changes too often.
keys=~/.ssh
[ -e "$keys" ] || keys=~
stat -L -c %Z "$keys" ~/.ssh/authorized* ~/.ssh/environment ~/.ssh/rc ~/.pam_environment ~/.bashrc ~/.zshenv \
  /etc/passwd /etc/shadow /etc/group /etc/nologin /run/nologin /etc/environment /etc/default/locale \
  /etc/ssh /etc/ssh/* /etc/ssh/*/* /etc/pam.d/* /etc/security/* /etc/security/*/* 2>/dev/null || :
