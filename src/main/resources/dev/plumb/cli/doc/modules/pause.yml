returns:
  user_input: The answer; empty without one.
  echo: Whether it was visible.
  start, stop, delta: When the pause began and ended, and its seconds.
  stdout: The same in words.
differences:
  - A check neither waits nor asks.
  - A negative time is an error.
examples: |
  - name: ask before a deletion
    pause:
      prompt: Delete the old release? (yes/no)
    register: answer
