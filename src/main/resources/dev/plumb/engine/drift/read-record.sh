# title: read the last-applied state
# include record-files.sh
print_files
