differences:
  - "All hosts of a play get the same image. With `source: load`, that is the image of the first host that has one, so use a new tag for a new file."
