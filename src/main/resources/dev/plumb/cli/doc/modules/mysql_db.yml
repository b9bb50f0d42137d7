returns:
  db, db_list: The databases, separated by spaces and as a list.
  executed_commands: The statements that created or dropped them.
