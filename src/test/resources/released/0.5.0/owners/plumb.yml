project: released-owners
keep_undo: 5
