#!/bin/sh
# usage: NETWORK    Prints the names of its endpoints.
all=$(docker network ls --format '{{.Name}}') || exit
! echo "$all" | grep -qxF -- "$1" || docker network inspect --format '{{range .Containers}}{{.Name}} {{end}}' -- "$1"
