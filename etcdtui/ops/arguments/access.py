"""Steps and checks for users, roles and the access of API servers."""
