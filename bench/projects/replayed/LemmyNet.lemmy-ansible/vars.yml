postgres_password: only-for-tests
