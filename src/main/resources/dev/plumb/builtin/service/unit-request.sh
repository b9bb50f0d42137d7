# title: systemctl
# As unit-launch.sh, but the unit does not have to keep running.
# shellcheck disable=SC2034,SC2086,SC2154 # ManagerScope sets $scope, and the include reads $unit

unit=$3
systemctl $scope "$@" && exit 0
# include unit-failure.sh
