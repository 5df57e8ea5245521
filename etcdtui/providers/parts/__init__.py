"""The interfaces of a provider's parts.

Unless stated otherwise, their methods may block and raise ProviderError.
"""
