# The hooks with which the loop places a file that plumb sends.
#
# A last word ("ok") follows the content. Without it nothing is put in place: the connection broke, or the
# data is not the promised one.
#
# "$content_size" is the size in bytes, then the same in blocks and the rest, and for a large file its digest.
# head copies in small pieces, which takes the host twice as long as dd, and some shells cannot divide numbers
# of more than 31 bits.

# runs after loop.sh
# include remote/enter.sh
# include remote/place.sh

# A variable that the host exports would reach the validator with the value that it has here.
unexport() {
  unset any_entry backup_file boot checked_file content_size entry_id entry_name entry_path expected_path
  unset found_digest has_validation into_mount_point kept_line last_word link_hops link_target made move_error
  unset noted_boot noted_kind noted_path noted_pid old_digest old_file old_mode open_status parent_dir parent_id
  unset path_left path_part place_backup place_follow place_group place_id place_mode place_owner stage_dir
  unset access_list old_permissions stage_mode stage_name staged_file work_dir
}
received() {
  # shellcheck disable=SC2086,SC2154
  set -- $content_size
  [ -z "$4" ] || printf '%s %s\n' "$4" "$(stat -c STATE -- "$staged_file")" >>"$_dir/written"
}
unfilled() { no "the new content of $entry_path could not be written"; }
fill() {
  # shellcheck disable=SC2086 # split on purpose
  set -- $content_size
  if [ "$2" != 0 ] && dd count=0 iflag=fullblock </dev/null >/dev/null 2>&1; then
    dd bs=BLOCK "count=$2" iflag=fullblock 2>/dev/null || unfilled
    shift 2
  fi
  take "$1" || unfilled
  IFS= read -r last_word || no "the connection ended before all content was transferred"
  [ "$last_word" = ok ] || no "$last_word"
}
