"""Changes the settings, files and addresses of members."""
