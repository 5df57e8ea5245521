"""The parts of the runner. Each step passes its `gate`, then its `execution`, then its `verification`."""
