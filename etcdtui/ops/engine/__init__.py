"""The ground floor: checks, executes and records any plan. It knows no action and no subject."""
