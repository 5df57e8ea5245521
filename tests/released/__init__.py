"""The recorded interfaces of past releases, and the tests that they keep working."""
