"""Users, roles and authentication, and the changes that would lock a client out."""
