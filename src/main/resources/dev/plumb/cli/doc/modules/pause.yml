returns:
  user_input: The answer; empty without one.
  echo: Whether it was visible.
  start, stop, delta: When the pause began and ended, and its seconds.
differences:
  - A check neither waits nor asks.
  - A negative time is an error.
unsupported:
  stdout: "This returned key repeats delta in words."
examples: |
  - name: ask before a deletion
    pause:
      prompt: Delete the old release? (yes/no)
    register: answer
