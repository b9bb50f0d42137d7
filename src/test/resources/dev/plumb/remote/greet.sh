# title: greet
# shellcheck shell=sh

# include greet-function.sh
  # include remote/journal.sh
greet "GREETING # $1"
