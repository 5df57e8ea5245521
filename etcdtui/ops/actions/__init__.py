"""The top floor: the actions that the operator can ask for, with one folder or file for each subject."""
