"""The provider for hosts reached over SSH. paramiko is imported only here, on the first connection."""
