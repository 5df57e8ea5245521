"""The provider for hosts reached over SSH. paramiko is imported only here."""
