returns:
  Is_Primary, File, Position: "With getprimary: whether the server has a binary log, and the columns of its status."
  Is_Replica: "With getreplica: whether the server has a primary. The columns of its status are keys too."
  queries: The statements that the task ran, without passwords.
differences:
  - "`startreplica` and `stopreplica` are changes only if a thread is in the other state. An error of a statement always fails the task."
  - The statements of MySQL 8 follow its manual; only MariaDB was tested.
examples: |
  - name: read the position of the primary
    mysql_replication:
      mode: getprimary
    delegate_to: db1
    register: primary

  - name: follow the primary from there
    mysql_replication:
      mode: changeprimary
      primary_host: db1
      primary_user: replica
      primary_password: "${replication_password}"
      primary_log_file: "${primary.File}"
      primary_log_pos: "${primary.Position}"
