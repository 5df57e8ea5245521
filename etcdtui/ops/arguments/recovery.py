"""Steps and checks for restores, quorum recoveries and salvage."""
