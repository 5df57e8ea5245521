"""Shows the values of failed assertions in the cells."""

import pytest

pytest.register_assert_rewrite(*(f"{__package__}.{name}" for name in ("actions", "faults", "site")))
