# title: systemctl
# Arguments: start, restart or reload, "--" and the unit.
# systemctl succeeds as soon as the process of a simple unit exists.
# shellcheck disable=SC2086,SC2154 # ManagerScope sets $scope to an option or to nothing

verb=$1 unit=$3
systemctl $scope "$@"; status=$?
type=$(systemctl $scope show --property=Type --value -- "$unit")
case $type in
  simple | exec | idle) [ "$status" != 0 ] || sleep 0.2 2>/dev/null || sleep 1 ;;
esac
if [ "$status" = 0 ]; then
  case $type:$verb:$(systemctl $scope is-active -- "$unit") in
    oneshot:* | *:active | *:reloading | *:restart:inactive) exit 0 ;;
    # systemd skips a unit whose condition does not hold, and may forget that at once.
    *:inactive) systemctl $scope cat -- "$unit" | grep -Eq '^ *(Condition[A-Za-z]+|ExecCondition|StopWhenUnneeded) *=' && exit 0 ;;
  esac
  echo "$unit did not keep running after the $verb." >&2
fi
# include unit-failure.sh
