"""The parts of plans that differ between hosts and StatefulSets. `choice.planner_for` picks one kind."""
