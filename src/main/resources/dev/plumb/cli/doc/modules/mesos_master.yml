notes:
  - >-
    Masters that are stopped or do not serve are started together. Serving ones restart only while the others keep the quorum. All flags are in one environment file, and are compared with those that the master reports: repairing only the file restarts nothing.
  - >-
    The log of a single master cannot be migrated, so growing from one master needs `allow_registry_loss`. From three to five, the three get the larger quorum before the new ones start. More masters in the ensemble than declared are refused.
