differences:
  - A missing link of the generic name is restored.
