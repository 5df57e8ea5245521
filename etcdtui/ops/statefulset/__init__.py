"""The steps and checks that only StatefulSets need."""
