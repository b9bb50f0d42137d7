project: released-safe
keep_undo: 5
safe: true
