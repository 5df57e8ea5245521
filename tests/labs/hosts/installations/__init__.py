"""The same commands and faults on clusters that were installed in different ways: `make installations`."""
