returns:
  queries: The statements that the task ran.
differences:
  - The statements are tried in a transaction that is rolled back, also in a check.
