m3: c
