differences:
  - A new line begins on a line of its own if the last one has no line ending.
