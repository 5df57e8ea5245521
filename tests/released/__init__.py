"""The documented interface of the newest release, the stored data of all releases, and their tests."""
