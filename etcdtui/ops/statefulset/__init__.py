"""The steps and checks that only StatefulSets need. No other code checks for `Orchestrated`."""
