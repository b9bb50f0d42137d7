# Defines key; printf is a builtin, so no process has it as an argument.

key=$(openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve) || exit
