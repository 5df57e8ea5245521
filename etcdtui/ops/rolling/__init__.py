"""Rolling restarts, upgrades and downgrades, and leadership transfers."""
