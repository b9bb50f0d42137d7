returns:
  user_input: The answer.
  echo: Whether it was visible.
  start, stop, delta: When the pause began and ended, and its seconds.
  stdout: The same in words.
differences:
  - A check neither waits nor asks.
  - A negative time is an error.
  - Without a terminal, a question stops an apply before any change. Only Ansible content continues, with an empty answer.
examples: |
  - name: ask before a deletion
    pause:
      prompt: Delete the old release? (yes/no)
    register: answer
  - name: ask a person, but let a pipeline pass -e confirmed=true
    pause:
      prompt: Press Enter to remove all data
    when: "!bool(confirmed!false)"
