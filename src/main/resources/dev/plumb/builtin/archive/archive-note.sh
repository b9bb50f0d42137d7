# During a removal, a note lists the files that the archive has. After an interruption, the rest must
# not be packed: that archive would replace the complete one.

if [ "$(id -u)" = 0 ]; then note=/var/lib/plumb; else note=${XDG_STATE_HOME:-$HOME/.local/state}/plumb; fi
archive_id=$(stat -L -c '%n %s %y' -- "$PLUMB_ARCHIVE" 2>/dev/null | sha256sum)
note=$note/archives/${archive_id%% *}.unfinished
