unsupported:
  repo, state: As returned keys, that is; they would repeat the arguments `name` and `state`.
