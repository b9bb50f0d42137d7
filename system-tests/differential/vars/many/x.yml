m1: a
