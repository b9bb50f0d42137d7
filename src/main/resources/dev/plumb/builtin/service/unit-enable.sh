# title: systemctl
# Arguments: enable or disable, perhaps an option, "--" and the unit.
# systemctl refuses an alias, such as mysql for mariadb.
# shellcheck disable=SC2086,SC2154 # ManagerScope sets $scope to an option or to nothing

verb=$1 option=${2#--}
shift $(($# - 1))
real=$(systemctl $scope show --property=Id --value -- "$1" 2>/dev/null)
systemctl $scope "$verb" ${option:+"--$option"} -- "${real:-$1}" || exit
# A unit can be enabled both for good and until the next boot; systemctl shows only the former.
if [ "$verb" = disable ] && [ "$(systemctl $scope is-enabled -- "${real:-$1}" 2>/dev/null)" = enabled-runtime ]; then
  systemctl $scope disable --runtime -- "${real:-$1}"
fi
