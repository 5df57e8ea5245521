"""Pod scripts that change the member list or the data, such as Bitnami's."""
