"""Compaction, defragmentation and alarms."""
