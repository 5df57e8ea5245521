"""The steps that compact, defragment, disarm alarms and compare the members' data."""
