"""A Helm chart and images that behave like Bitnami's, and the checks for a release."""
