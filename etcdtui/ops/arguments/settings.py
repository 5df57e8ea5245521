"""Steps and checks for changes of settings and addresses."""
