differences:
  - A name without a section is refused.
