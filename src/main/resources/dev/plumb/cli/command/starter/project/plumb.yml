# Defaults for the options of plumb's commands.
diff: true
# At a terminal, plumb stays in the background for ten minutes, so the next run is faster.
warm: auto
