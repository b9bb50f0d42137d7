differences:
  - A new line begins on a line of its own if the last one has no line ending.
  - A symbolic link at `dest` stays, and its target is edited.
