# shellcheck shell=bash
# shellcheck disable=SC2154 # lab/lab sources the other files first
# The lab's part of `plumb test --base`: makes twins, keeps their state after the base, and runs plumb's stages in views.
#
# The stages share the files of one directory:
#   top        the directory of the repository
#   edited     the files in which the working tree differs from the base, each ended by NUL
#   former/    those files as the base has them
#   twins      by the stage "choose", a line for each twin: its name, ports, users and aliases
#   peers      by the same stage: the hosts that twins need, and that have none
#   inventory-hosts  by the same stage: the names and addresses of the real hosts
#   addresses  the name and the address of each twin
#   faults     by the stages "base-apply" and "base-test": what fails on the base
#   settled    by the latter, if the base is in sync after a boot
#   widened    the sources that the working tree lists and the base does not
#   blocked    the names that twins could not reach, with the port unless that is 80 or 443
#   notes      sentences for the report
#   unprepared  by the stage "prepare": a sentence for each of its faults
#   ignored-sources  a sentence for each line of the list of sources that opens nothing

readonly shared=$lab_dir/shared states=$lab_dir/states
# The package lists of an older state may name versions that the mirror has dropped.
readonly minutes_to_keep_a_state=1440 states_to_keep=3

twin_hosts=() twin_command=() twin_results=() keep_twins=false preparation=''

twins() { # --base REVISION (--release RELEASE | --image IMAGE) --vars FILE --sources FILE --subject DIGEST [--prepare FILE] [--result FILE]... [--keep] -- COMMAND...
  local revision='' vars='' sources='' subject='' commit state
  while [[ $1 != -- ]]; do
    case $1 in
      --base) revision=$2 && shift ;;
      --release) wanted_release=$2 && shift ;;
      --image) want_image "$2" && shift ;;
      --vars) vars=$2 && shift ;;
      --sources) sources=$2 && shift ;;
      --prepare) preparation=$2 && shift ;;
      --subject) subject=$2 && shift ;;
      --result) twin_results+=("$2") && shift ;;
      --keep) keep_twins=true ;;
    esac
    shift
  done
  twin_command=("${@:2}")
  # Standard output is for plumb's reports.
  exec 6>&1 >&2
  need_privileges
  commit=$(own_git rev-parse --verify --quiet --end-of-options "$revision^{commit}") ||
    fail "$exit_usage" "git knows no commit '$revision' here. --base needs a repository, and a shallow clone must fetch that commit."
  read_sources "$sources"
  need_tools
  take_lock
  umask 022
  trap end_twins EXIT
  trap 'exit 130' INT TERM HUP
  remove_hosts
  rm -rf "$shared"
  mkdir -p "$shared" "$states"
  list_edits "$commit"
  run_stage choose ''
  [[ ! -f $vars ]] || cp "$vars" "$shared/vars.yml"
  printf %s "$ignored_sources" >"$shared/ignored-sources"
  note_widened_sources "$sources" "$commit" "$revision"
  count_hosts
  choose_twin_link
  prepare_lab
  open_sources

  # The overlays are volatile, so a state does not outlast a crash of this machine.
  state=$states/$({ echo "$commit $subject $base_dir $subnet $(boot_id) ${source_entries[*]}" && twin_recipe && cat "$shared"/twins "$shared"/vars.y[m]l 2>/dev/null; describe_preparation; } | sha256sum | cut -c1-16)
  drop_states "$state"
  if [[ -e $state/complete ]]; then
    say "using the kept state after $revision. To drop it: $lab_command down --forget"
  else
    make_state "$state" "$commit" "$revision"
  fi
  cp -r "$state/shared/." "$shared"
  boot_state "$state"
  # A boot loses what only runs or is in memory.
  [[ -e $shared/settled ]] || run_base base-apply "$commit" "$revision"
  note_differences "$commit" "$revision"
  run_stage change ''
}

own_git() {
  git -c safe.directory='*' "$@"
}

list_edits() { # COMMIT
  local top added file
  top=$(own_git rev-parse --show-toplevel)
  printf %s "$top" >"$shared/top"
  {
    own_git -C "$top" --no-optional-locks diff -z --no-renames --name-only "$1" --
    own_git -C "$top" ls-files -z --others --exclude-standard
  } >"$shared/edited"
  # Only text is compared, and git runs no filter for it.
  own_git -C "$top" --no-optional-locks diff -z --no-renames --numstat --diff-filter=M "$1" -- |
    while IFS=$'\t' read -rd '' added _ file; do
      [[ $added == - ]] || own_git -C "$top" cat-file blob "$1:$file" 2>/dev/null | install -D -m 600 /dev/stdin "$shared/former/$file" || true
    done
}

# It may use the files beside it.
describe_preparation() {
  [[ -z $preparation ]] ||
    find -L "$(dirname "$preparation")" -type f ! -name 'verify.y*ml' -print0 | sort -z | xargs -0 sha256sum
}

end_twins() {
  close_sources
  if $keep_twins && has_hosts; then
    local name users index=0
    say "the twins are kept. To log in, and to remove them:"
    while IFS=$'\t' read -r name _ users _; do
      echo "    $lab_command ssh ${users##* }@${hosts[index++]}    # $name"
    done <"$shared/twins"
    echo "    $lab_command down"
  else
    remove_hosts
    remove_network
  fi
}

prepare_lab() {
  local name index=0
  mkdir -p "$lab_dir/hosts" "$cache_dir" "$images_dir"
  choose_release "$wanted_release"
  choose_access closed
  load_kernel_modules
  claim_network
  # Otherwise the bridge takes the lowest address of its ports, which come and go.
  ip link set dev "$bridge" address 02:00:00:00:00:01
  make_base
  make_keys
  make_network
  # The control machine may be a host of the inventory, or lead to one.
  lock_machine
  iptables -w -I "$tables_chain" -i "$bridge" -m conntrack --ctstate ESTABLISHED -j ACCEPT
  have_chain filter INPUT
  unlock_machine
  install -m 600 "$key_file" "$shared/key"
  while IFS=$'\t' read -r name _; do
    twin_hosts+=("${hosts[index++]}")
    printf '%s\t%s\n' "$name" "$(address_of "${twin_hosts[-1]}")"
  done <"$shared/twins" >"$shared/addresses"
}

run_stage() { # STAGE COMMIT
  local results=()
  [[ -n $2 ]] || results=("${twin_results[@]}")
  unshare --mount --net --propagation private "$here/lab" --name "$lab_name" view $$ "$2" "${results[@]}" -- \
    "${twin_command[@]}" --twin-stage "$1" >&6 6>&- 9>&-
}

# Another tool may use a file of that name, so its faults only put the verdict in doubt.
run_preparation() {
  local status=0
  run_stage prepare '' 6>/dev/null || status=$?
  ((status != 130)) || exit 130
  ((status == 0)) || echo "It could not be applied (status $status); the log of the test has the error." >"$shared/unprepared"
}

# A base that cannot be read leaves the twins as they are.
run_base() { # STAGE COMMIT REVISION
  local status=0
  run_stage "$1" "$2" 6>/dev/null || status=$?
  ((status != 130)) || exit 130
  ((status == 0)) || echo "$3 could not be applied (status $status), so the change was tested without it." >"$shared/notes"
}

drop_states() { # STATE, which counts as the newest
  find "$states" -mindepth 1 -maxdepth 1 -mmin "+$minutes_to_keep_a_state" -exec rm -rf {} +
  find "$states" -mindepth 1 -maxdepth 1 ! -path "$1" -printf '%T@ %p\n' | sort -rn | tail -n "+$states_to_keep" | cut -d' ' -f2 | xargs -r rm -rf
}

make_state() { # STATE COMMIT REVISION
  local state=$1
  rm -rf "$state"
  make_twins
  [[ -z $preparation ]] || run_preparation
  run_base base-apply "$2" "$3"
  keep_disks "$state" "${twin_hosts[@]}"
  if [[ ! -e $shared/notes ]]; then
    boot_state "$state"
    run_base base-test "$2" "$3"
  fi
  mkdir "$state/shared"
  find "$shared" -maxdepth 1 -type f \( -name faults -o -name blocked -o -name settled -o -name notes -o -name unprepared -o -name generated.tar \) -exec cp -t "$state/shared" {} +
  # The next test tries such a base again.
  [[ -e $shared/notes || -s $shared/unprepared ]] || touch "$state/complete"
}

boot_state() { # STATE
  replace_hosts_with "$1" "${twin_hosts[@]}"
  start_twins
}

# Not over SSH, where the project may forbid root. A unit that never finishes its start must not stop the test.
start_twins() {
  local host deadline=$((SECONDS + ${boot_patience:-240}))
  for host in "${twin_hosts[@]}"; do
    start_host "$host" 6>&-
    disown
  done
  for host in "${twin_hosts[@]}"; do
    until [[ $(on_console "$host" timeout 20 systemctl is-system-running --wait 2>/dev/null) =~ ^(running|degraded)$ ]] || ((SECONDS >= deadline)); do
      if [[ $(host_state "$host") != running ]]; then
        tail -n 15 "$lab_dir/hosts/$host/log"
        fail "$exit_unreachable" "a twin did not come up"
      fi
      sleep 0.2
    done
  done
}

note_differences() { # COMMIT REVISION
  own_git merge-base --is-ancestor "$1" HEAD 2>/dev/null || [[ $(own_git rev-parse --is-shallow-repository) == true ]] ||
    echo "The working tree lacks commits of $2, so the test has taken their changes back. Merge $2 first." >>"$shared/notes"
}
