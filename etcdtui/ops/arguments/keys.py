"""Steps and checks for keys: writing, purging and undeleting."""
