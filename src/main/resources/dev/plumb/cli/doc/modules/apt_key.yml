returns:
  id, key_id: The ID of the task, or else the fingerprint of its key.
  fp, short_id: Its last 16 and 8 digits.
  before, after: The last 16 digits of each trusted key.
