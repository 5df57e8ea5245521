"""Steps and checks for starting and stopping nodes."""
