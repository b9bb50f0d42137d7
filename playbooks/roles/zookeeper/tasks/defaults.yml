# Gives a play the defaults of this role, and does nothing.
[]
