"""The preconditions of many types of step, such as quorum, disk space, permissions and tools."""
