# The role has the variables and modules that the other roles share.
[]
