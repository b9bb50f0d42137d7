differences:
  - "A change that may cut plumb's connection is provisional: the host takes it back unless plumb can connect again."
