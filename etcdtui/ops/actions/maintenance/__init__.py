"""The actions that compact, defragment and disarm alarms."""
