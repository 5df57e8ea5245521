"""The engine that checks, executes and records the plans of all actions."""
