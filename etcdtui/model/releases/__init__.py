"""etcd's versions, their known issues, and the rules for changing them."""
