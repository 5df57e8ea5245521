"""Steps and checks for compaction, defragmentation, alarms and comparisons."""
