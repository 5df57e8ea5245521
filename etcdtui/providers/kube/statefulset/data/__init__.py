"""The data on the volumes of pods."""
