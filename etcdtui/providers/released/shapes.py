"""Tells a flat provider from one with parts. Only a flat one loads the adapter."""

from typing import cast

from etcdtui.providers.base import Provider
from etcdtui.providers.parts.reading import Observer
from etcdtui.providers.released.adapter import Adapted


def adapt(provider: object) -> Provider:
    """Return a provider that has parts."""
    if isinstance(getattr(provider, "observer", None), Observer):
        return cast(Provider, provider)
    return Adapted(provider)
