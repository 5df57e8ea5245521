"""The settings, TLS files and passwords of pods."""
