differences:
  - The file keeps its encoding, text behind a removed element, and references to entities.
  - "`add_children` adds to each element that `xpath` selects, and `count` counts exactly those. A string in `xmlstring` is never a change."
