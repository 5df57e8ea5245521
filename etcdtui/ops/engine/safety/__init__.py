"""The checks that the runner applies to every plan: data, disk space, split brain and the closing check."""
